import { jsonOf } from './json';

/** Stands for a secret of any length. */
export const MASK = '••••••••';

const YAML_SECRET = /^\uFEFF?kind[ \t]*:\s+["']?Secret(List)?\b/m;

/** More than etcd takes by default, so only a value that was inflated. Characters. */
const MAX_PARSED_LENGTH = 2 * 2 ** 20;
const MAX_DEPTH = 600;
/** Values, objects and lists. */
const MAX_PARTS = 50_000;

type Fields = Record<string, unknown>;
const hasFields = (part: unknown): part is Fields => part instanceof Object;
const fieldsOf = (part: unknown): Fields => (hasFields(part) ? part : {});

/** The Secrets anywhere in a JSON text; none when it is too long, too deep or not valid. */
function secretsInJson(text: string): Fields[] {
  if (!/"kind"\s*:\s*"Secret(List)?"/.test(text)) return [];
  if (text.length > MAX_PARSED_LENGTH || text.split(/[[{,]/, MAX_PARTS).length === MAX_PARTS) return [];
  const found: unknown[] = [];
  function visit(part: unknown, depth: number): boolean {
    if (!hasFields(part)) return true;
    if (part['kind'] === 'Secret') found.push(part);
    // Its items do not say their kind.
    if (part['kind'] === 'SecretList') found.push(part['items']);
    return depth < MAX_DEPTH && Object.values(part).every((each) => visit(each, depth + 1));
  }
  return visit(jsonOf(text), 0) ? [...new Set(found.flat())].map(fieldsOf) : [];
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
  const secrets = secretsInJson(text);
  return secrets.flatMap(({ data, metadata }) => {
    const { name: owner } = fieldsOf(metadata);
    const prefix =
      secrets.length > 1 && typeof owner === 'string' ? `${owner.slice(0, MAX_NAME_LENGTH)}/` : '';
    return Object.entries(fieldsOf(data)).flatMap(([name, base64]) =>
      typeof base64 === 'string' ? { name: prefix + name, base64 } : [],
    );
  });
}
