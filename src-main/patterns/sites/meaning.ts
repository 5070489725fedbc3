import { toText } from '@shared/bytes';
import type { Meaning } from '@shared/contract/patterns';
import type { Pattern } from '@shared/contract/playground';
import { jsonOf } from '@shared/values/json';
import * as v from 'valibot';
import { maskedStart } from '../../base/secrets/verdict';
import { kubernetesLease } from './kubernetes-lease';

/** No registration is larger. Bytes. */
const MAX_READ_BYTES = 4096;
/** Objects and lists in a registration, at most. The time to write them out grows with the square of their depth. */
const MAX_PARTS = 200;
/** Characters that are shown of a name, an address or metadata. */
const MAX_LENGTH = 300;

/** The values that registries write. */
export const registrations = {
  grpc: v.object({ Addr: v.string(), Metadata: v.optional(v.unknown()) }),
  kratos: v.looseObject({ name: v.string(), endpoints: v.array(v.string()) }),
  patroni: v.looseObject({ conn_url: v.string() }),
};

/** undefined when a value is not JSON, or too large for a registration. */
export function jsonIn(value: Uint8Array): unknown {
  if (value.length > MAX_READ_BYTES) return undefined;
  const text = Buffer.from(value).toString();
  return text.split(/[[{]/).length > MAX_PARTS ? undefined : jsonOf(text);
}

/** What a key stands for in a pattern. Secrets are masked. */
export function meaningOf(pattern: Pattern, key: string, value: Uint8Array): Meaning {
  const parts = key.split('/');
  const [folder, last] = [parts.at(-2) ?? '', parts.at(-1) ?? ''];
  // A secret is not recognised any more once it is escaped or flattened.
  const masked = pattern === 'config' ? null : maskedStart(Buffer.from(key), value);
  const safe = masked === null ? value : Buffer.from(masked);
  const text = toText(safe.subarray(0, MAX_READ_BYTES));
  const { service, who, metadata, term } = {
    service: folder,
    who: pattern === 'config' ? '' : text || last,
    metadata: '',
    term: null,
    ...(pattern === 'discovery' && instanceOf(jsonIn(safe), parts)),
    ...(value.length <= MAX_READ_BYTES && kubernetesLease(value)),
  };
  return { service: shown(service), who: shown(who), metadata: shown(metadata), term };
}

function instanceOf(json: unknown, parts: readonly string[]): Partial<Meaning> {
  if (v.is(registrations.grpc, json)) return { who: json.Addr, metadata: pairsOf(json.Metadata) };
  if (v.is(registrations.kratos, json)) {
    const { name, endpoints, ...rest } = json;
    return { service: name, who: endpoints.join(', '), metadata: pairsOf(rest) };
  }
  if (v.is(registrations.patroni, json)) {
    const { conn_url: who, ...rest } = json;
    return { service: parts.at(-3) ?? '', who, metadata: pairsOf(rest) };
  }
  return typeof json === 'object' ? { who: parts.at(-1) ?? '', metadata: pairsOf(json) } : {};
}

/** `zone=a version=2`. A number that JSON.parse has rounded says so. */
function pairsOf(json: unknown): string {
  if (json === undefined || json === null) return '';
  if (typeof json === 'string') return json;
  if (typeof json === 'number' && Math.abs(json) > Number.MAX_SAFE_INTEGER) return `≈${json}`;
  if (typeof json !== 'object' || Array.isArray(json)) return JSON.stringify(json);
  return Object.entries(json)
    .filter(([, part]) => part !== null)
    .map(([name, part]) =>
      typeof part === 'object' ? `${name}=(${pairsOf(part)})` : `${name}=${pairsOf(part)}`,
    )
    .join(' ');
}

function shown(text: string): string {
  return text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH)}…` : text;
}
