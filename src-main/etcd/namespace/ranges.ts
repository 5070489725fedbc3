import { prefixEnd } from '@shared/bytes';
import type { KeyRange } from '@shared/contract/keys';
import { endOf } from '@shared/key-ranges';
import { within } from '../ranges';

/*
 * A namespace is a prefix that a connection puts before every key and hides from its user, as `etcd grpc-proxy --namespace` does.
 * The key that equals the prefix would have an empty name, so it is outside.
 */

/** The first key there can be. As the end of a range, it means "no end". */
const ZERO = Uint8Array.of(0);

/** The key as etcd stores it. */
export function keyInto(namespace: Uint8Array, key: Uint8Array): Uint8Array {
  return namespace.length === 0 ? key : Buffer.concat([namespace, key]);
}

/** The range as etcd must be asked for it. One without an end stops at the end of the namespace. */
export function rangeInto(namespace: Uint8Array, range: KeyRange): KeyRange {
  if (namespace.length === 0) return range;
  const key = keyInto(namespace, range.key.length > 0 ? range.key : ZERO);
  if (range.rangeEnd.length === 0) return { key, rangeEnd: range.rangeEnd };
  return { key, rangeEnd: endOf(range) ? keyInto(namespace, range.rangeEnd) : prefixEnd(namespace) };
}

/** The parts of etcd's own ranges (merged, in order) that are in the namespace, without its prefix. */
export function rangesOutOf(namespace: Uint8Array, ranges: readonly KeyRange[]): readonly KeyRange[] {
  if (namespace.length === 0) return ranges;
  const whole = rangeInto(namespace, { key: ZERO, rangeEnd: ZERO });
  return within(whole, ranges).map(({ key, rangeEnd }) => ({
    key: key.subarray(namespace.length),
    rangeEnd: Buffer.compare(rangeEnd, whole.rangeEnd) === 0 ? ZERO : rangeEnd.subarray(namespace.length),
  }));
}
