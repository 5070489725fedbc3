/** Stands for a secret of any length. */
export const MASK = '••••••••';

/** Up to its end, or to the end of a text that was cut. */
const PRIVATE_KEY = /(-----BEGIN [A-Z ]{0,20}PRIVATE KEY[A-Z ]{0,6}-----)[^]*?(?=-----END |$)/g;
/**
 * A password may be a long token, or base64 with slashes; digits before a slash are a port. Each try ends at the next "://", so the
 * search stays linear.
 */
const URL_PASSWORD = /(:\\?\/\\?\/[^\s:/"]*:)(?:[^\s/"]+|(?!\d+\\?\/)[\w+=/\\.~!$%*-]+)@/g;
/** As JDBC has it. Go's JSON escapes the ampersand. */
const QUERY_PASSWORD = /((?:[?&;]|\\u0026)(?:ssl)?(?:password|pwd)=)[^\s&;"'<\\]+/gi;
/** Redis takes a password without a user. */
const REDIS_PASSWORD = /(\brediss?:\\?\/\\?\/)[^\s:/"]+@/g;
/** The fields of a Kubernetes Secret that hold its data. kubectl keeps a copy of it in an annotation. */
const SECRET_FIELDS = ['data', 'stringData', 'annotations'];
/** With more entries or lines, a text is hidden whole: masking would take seconds, and make it several times as long. */
const MAX_ENTRIES = 10_000;
/** The same for all lines of YAML, including those that masking drops. */
const MAX_LINES = 100_000;
const YAML_SECRET = /^\uFEFF?kind[ \t]*:\s+["']?Secret(List)?\b/m;

/**
 * The text without what must not be on a projector: the data of a Kubernetes Secret, private keys in PEM, and passwords
 * in URLs. It is the same text when it has none of these. Other secrets are not recognised.
 */
export function maskSecrets(text: string): string {
  const masked = maskSecretObject(text)
    .replace(PRIVATE_KEY, `$1${MASK}`)
    .replace(URL_PASSWORD, `$1${MASK}@`)
    .replace(REDIS_PASSWORD, `$1${MASK}@`)
    .replace(QUERY_PASSWORD, `$1${MASK}`);
  return masked.length - text.length > MAX_ENTRIES * MASK.length ? MASK : masked;
}

/** A Kubernetes Secret as it is stored in protobuf or CBOR, where each name follows its length. */
const ENCODED_SECRET = /^k8s.{5}v1..Secret|kind[Ff]Secret/s;
/**
 * The start of what may be a Secret in JSON or YAML. kubectl writes the data before the kind. Each try ends where the next
 * one begins, so the search stays linear.
 */
const CUT_SECRET =
  /kind"?\s*:\s*["']?Secret(List)?\b|apiVersion\W+v1\W+data\W(?!.*?(\bkind\W+ConfigMap|apiVersion\W+v1\W+data\W))/s;

/** As `maskSecrets`, for a value that is not decoded. A cut value must be a few kB at most. It may hide all of a Secret. */
export function maskStored(text: string, isCut: boolean): string {
  if (ENCODED_SECRET.test(text) || (isCut && CUT_SECRET.test(text))) return MASK;
  // The cut may have taken the @ that ends a password.
  return isCut ? maskSecrets(`${text}@`).replace(/@$/, '') : maskSecrets(text);
}

function maskSecretObject(text: string): string {
  if (!text.includes('Secret')) return text;
  // In a YAML List with a Secret, the data of all items is masked.
  const isInList =
    /^kind[ \t]*:\s+["']?List\b/m.test(text) && /^[ -]+kind[ \t]*:\s+["']?Secret\b/m.test(text);
  if (isInList || YAML_SECRET.test(text)) return maskYaml(text);
  return maskJson(text);
}

function maskYaml(text: string): string {
  /** The indentation of the field that is being masked, and that of its entries. */
  let open: { readonly field: number; entries?: number } | null = null;
  const kept: string[] = [];
  const lines = text.split('\n', MAX_LINES + 1);
  if (lines.length > MAX_LINES) return MASK;
  for (const line of lines) {
    if (kept.length > MAX_ENTRIES) return MASK;
    const depth = line.search(/\S/);
    const colon = line.search(/:(\s|$)/);
    const masked = `${line.slice(0, colon + 1)} ${MASK}`;
    // A comment, or a line of a Helm template, may have any indentation.
    if (open && (line[depth] === '#' || (depth <= open.field && line.startsWith('{{', depth)))) continue;
    if (open && (depth < 0 || depth > open.field)) {
      if (depth >= 0 && depth === (open.entries ??= depth)) kept.push(masked);
      continue;
    }
    const field = line.search(/[^\s-]/);
    open = SECRET_FIELDS.includes(line.slice(field, colon).trimEnd()) ? { field } : null;
    kept.push(open && line.slice(colon + 1).trim() !== '' ? masked : line);
  }
  return kept.join('\n');
}

/** More than etcd takes by default, so only a value that was inflated. Characters. */
const MAX_PARSED_LENGTH = 2 * 2 ** 20;
const MAX_DEPTH = 600;
/** Values, objects and lists. Masking 700,000 of them took 0.9 s. */
const MAX_PARTS = 50_000;

type Fields = Record<string, unknown>;
const hasFields = (part: unknown): part is Fields => part instanceof Object;
const fieldsOf = (part: unknown): Fields => (hasFields(part) ? part : {});

/** The Secrets anywhere in a JSON text, as parts of `whole`; null when it is too long, too deep or too broken to tell. */
function secretsInJson(
  text: string,
): { readonly whole?: unknown; readonly secrets: readonly Fields[] } | null {
  if (!/"kind"\s*:\s*"Secret(List)?"/.test(text)) return { secrets: [] };
  if (text.length > MAX_PARSED_LENGTH || text.split(/[[{,]/, MAX_PARTS).length === MAX_PARTS) return null;
  const found: unknown[] = [];
  function visit(part: unknown, depth: number): boolean {
    if (!hasFields(part)) return true;
    if (part['kind'] === 'Secret') found.push(part);
    // Its items do not say their kind.
    if (part['kind'] === 'SecretList') found.push(part['items']);
    return depth < MAX_DEPTH && Object.values(part).every((each) => visit(each, depth + 1));
  }
  try {
    const whole: unknown = JSON.parse(text);
    const secrets = visit(whole, 0) ? found.flat() : null;
    return secrets && secrets.length <= MAX_ENTRIES
      ? { whole, secrets: [...new Set(secrets)].map(fieldsOf) }
      : null;
  } catch (error) {
    // Text that does not parse may still hold Secrets, such as one on each line.
    return error instanceof SyntaxError && !/"(data|stringData)"\s*:/.test(text) ? { secrets: [] } : null;
  }
}

/** On one line, because indentation can make it thousands of times as long. What is too long or too deep is hidden whole. */
function maskJson(text: string): string {
  const found = secretsInJson(text);
  if (!found) return MASK;
  const { whole, secrets } = found;
  const hidden = secrets
    .flatMap((secret) => [secret, fieldsOf(secret['metadata'])])
    .flatMap((part) => SECRET_FIELDS.map((name) => part[name]))
    .filter(hasFields);
  if (hidden.reduce((sum, entries) => sum + Object.values(entries).length, 0) > MAX_ENTRIES) return MASK;
  for (const entries of hidden) for (const name of Object.keys(entries)) entries[name] = MASK;
  return hidden.length > 0 ? JSON.stringify(whole) : text;
}

/** The longest name that Kubernetes allows. Each entry repeats it. */
const MAX_NAME_LENGTH = 253;

/** The entries of `data`, still in base64: of all Secrets in JSON, or of one Secret in YAML as kubectl writes it. */
export function secretData(text: string): { readonly name: string; readonly base64: string }[] {
  if (YAML_SECRET.test(text)) {
    const block = /^data:\r?\n((?: .*\r?\n?)*)/m.exec(text)?.[1] ?? '';
    const entries = block.matchAll(/^ +["']?([\w.-]+)["']?: +["']?([\w+/=]*)["']?$/gm);
    return Array.from(entries, ([, name = '', base64 = '']) => ({ name, base64 }));
  }
  const secrets = secretsInJson(text)?.secrets ?? [];
  return secrets.flatMap(({ data, metadata }) => {
    const { name: owner } = fieldsOf(metadata);
    const prefix =
      secrets.length > 1 && typeof owner === 'string' ? `${owner.slice(0, MAX_NAME_LENGTH)}/` : '';
    return Object.entries(fieldsOf(data)).flatMap(([name, base64]) =>
      typeof base64 === 'string' ? { name: prefix + name, base64 } : [],
    );
  });
}
