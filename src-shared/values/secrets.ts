/** Stands for a secret of any length. */
export const MASK = '••••••••';

/** Up to its end, or to the end of a text that was cut. */
const PRIVATE_KEY = /(-----BEGIN [A-Z ]{0,20}PRIVATE KEY[A-Z ]{0,6}-----)[^]*?(?=-----END |$)/g;
const URL_PASSWORD = /(:\\?\/\\?\/[^\s:/"]{0,200}:)[^\s/"]{1,200}@/g;
/** The fields of a Kubernetes Secret that hold its data. kubectl keeps a copy of it in an annotation. */
const SECRET_FIELDS = ['data', 'stringData', 'annotations'];

/**
 * The text without what must not be on a projector: the data of a Kubernetes Secret, private keys in PEM, and passwords
 * in URLs. It is the same text when it has none of these. Other secrets are not recognised.
 */
export function maskSecrets(text: string): string {
  return maskSecretObject(text).replace(PRIVATE_KEY, `$1${MASK}`).replace(URL_PASSWORD, `$1${MASK}@`);
}

function maskSecretObject(text: string): string {
  if (!text.includes('Secret')) return text;
  if (/^kind: +["']?Secret\b/m.test(text)) return maskYaml(text);
  return /"kind"\s*:\s*"Secret"/.test(text) ? maskJson(text) : text;
}

function maskYaml(text: string): string {
  /** The indentation of the field that is being masked, and that of its entries. */
  let open: { readonly field: number; entries?: number } | null = null;
  const kept: string[] = [];
  for (const line of text.split('\n')) {
    const depth = line.search(/\S/);
    const colon = line.search(/:(\s|$)/);
    const masked = `${line.slice(0, colon + 1)} ${MASK}`;
    if (open && line[depth] === '#') continue;
    if (open && (depth < 0 || depth > open.field)) {
      if (depth >= 0 && depth === (open.entries ??= depth)) kept.push(masked);
      continue;
    }
    open = SECRET_FIELDS.includes(line.slice(depth, colon)) ? { field: depth } : null;
    kept.push(open && line.slice(colon + 1).trim() !== '' ? masked : line);
  }
  return kept.join('\n');
}

/** More than etcd takes by default, so only a value that was inflated. Characters. */
const LONGEST_PARSED = 2 * 2 ** 20;

/** On one line, because indentation can make it thousands of times as long. What is too long or too deep is hidden whole. */
function maskJson(text: string): string {
  if (text.length > LONGEST_PARSED) return MASK;
  const mask = (name: string, value: unknown) =>
    SECRET_FIELDS.includes(name) && value instanceof Object
      ? Object.fromEntries(Object.keys(value).map((entry) => [entry, MASK]))
      : value;
  try {
    const object: unknown = JSON.parse(text);
    const isSecret = object instanceof Object && 'kind' in object && object.kind === 'Secret';
    return isSecret ? JSON.stringify(object, mask) : text;
  } catch (error) {
    return error instanceof SyntaxError ? text : MASK;
  }
}
