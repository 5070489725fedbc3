import { fromText } from '@shared/bytes';
import { isIdSearch, leaseText, readLeaseId } from '@shared/lease-id';
import type { TrackedLease } from './tracked-lease';

/** What a search looks at. Only etcd knows the leases of keys, so that kind has no `finds`. */
export type LeaseSearch =
  | { readonly kind: 'id' | 'ttl'; readonly finds: (lease: TrackedLease) => boolean }
  | { readonly kind: 'key'; readonly prefix: Uint8Array };

const SECONDS: Readonly<Record<string, number>> = { m: 60, min: 60, h: 3600, d: 86_400 };

/**
 * Reads a search: hex or decimal digits are an ID; `ttl=60`, `ttl<60`, `ttl>=10m` and so on compare the granted time;
 * anything else is the start of a key, and so is what follows `key:`.
 */
export function readLeaseSearch(typed: string): LeaseSearch {
  const text = typed.trim();
  if (text === '') return { kind: 'id', finds: () => true };
  if (isIdSearch(text)) return { kind: 'id', finds: byId(text.toLowerCase()) };
  const [, sign, number, unit = ''] = /^ttl *([<>]=?|[=:]) *(\d+) *(s|m|min|h|d)?$/i.exec(text) ?? [];
  if (sign !== undefined)
    return {
      kind: 'ttl',
      finds: byTtl(sign.replace(':', '='), Number(number) * (SECONDS[unit.toLowerCase()] ?? 1)),
    };
  const key = text.replace(/^key: *(?=.)/, '');
  const parsed = fromText(key);
  return { kind: 'key', prefix: 'bytes' in parsed ? parsed.bytes : new TextEncoder().encode(key) };
}

function byTtl(sign: string, seconds: number): (lease: TrackedLease) => boolean {
  return ({ grantedTtl }) => {
    if (grantedTtl === null) return false;
    if (grantedTtl === seconds) return sign.includes('=');
    return sign.includes(grantedTtl < seconds ? '<' : '>');
  };
}

/** Finds digits of the 16 that etcdctl prints, and a whole ID or the beginning of one in decimal, as Go prints it. */
function byId(search: string): (lease: TrackedLease) => boolean {
  const whole = leaseText(readLeaseId(search) ?? '');
  // Fewer decimal digits could as well be hex, so they must be the whole ID.
  const isStart = /^(?:-\d*|\d{17,})$/.test(search);
  const isDecimal = /^-?\d+$/.test(search) || isStart;
  return (lease) => {
    if (lease.digits.includes(search) || lease.digits === whole) return true;
    if (!isDecimal) return false;
    const decimal = BigInt.asIntN(64, lease.id).toString();
    return isStart ? decimal.startsWith(search) : decimal === search;
  };
}
