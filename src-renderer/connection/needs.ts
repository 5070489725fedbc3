import { prefixEnd } from '@shared/bytes';
import type { KeyRange } from '@shared/contract/keys';
import { covers, endOf, isBefore } from '@shared/key-ranges';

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
  if (need.kind === 'write') return writable.some((range) => covers(range, need.range));
  const [from, to] = [need.range.key, endOf(need.range)];
  return writable.some((range) => isBefore(range.key, to) && isBefore(from, endOf(range)));
}
