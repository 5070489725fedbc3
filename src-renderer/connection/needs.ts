import { prefixEnd, sharedLength } from '@shared/bytes';
import type { KeyRange } from '@shared/contract/keys';

/** What the etcd user's roles must allow for a control to work. */
export type Need =
  /** The role root, which etcd asks for to change members, users and roles. */
  | { readonly kind: 'root' }
  /** Permission to write the whole range. */
  | { readonly kind: 'write'; readonly range: KeyRange }
  /** Permission to write some key in the range, for a control whose keys are chosen later. */
  | { readonly kind: 'writeSome'; readonly range: KeyRange };

export function toWriteKey(key: Uint8Array): Need {
  return { kind: 'write', range: { key, rangeEnd: new Uint8Array(0) } };
}

/** To write at least one key that begins with `prefix`; any key without it. */
export function toWriteIn(prefix: Uint8Array = new Uint8Array(0)): Need {
  return { kind: 'writeSome', range: { key: prefix, rangeEnd: prefixEnd(prefix) } };
}

/** Whether a user without the role root meets a need. `writable` has no ranges that touch each other. */
export function isMet(need: Need, writable: readonly KeyRange[]): boolean {
  if (need.kind === 'root') return false;
  const [from, to] = [need.range.key, endOf(need.range)];
  return writable.some((range) => {
    const [start, end] = [range.key, endOf(range)];
    return need.kind === 'write'
      ? !isBefore(from, start) && !isBefore(end, to)
      : isBefore(start, to) && isBefore(from, end);
  });
}

/** The first bytes after a range; null is the end of all keys. */
function endOf({ key, rangeEnd }: KeyRange): Uint8Array | null {
  if (rangeEnd.length === 0) return Uint8Array.from([...key, 0]);
  return rangeEnd.length === 1 && rangeEnd[0] === 0 ? null : rangeEnd;
}

function isBefore(some: Uint8Array | null, other: Uint8Array | null): boolean {
  if (some === null || other === null) return some !== null;
  const at = sharedLength(some, other);
  return (some[at] ?? -1) < (other[at] ?? -1);
}
