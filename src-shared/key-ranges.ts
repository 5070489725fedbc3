import { bytesEqual, prefixEnd, sharedLength } from './bytes';

/** The contract's `keyRange`, which this folder cannot import. */
interface KeyRange {
  readonly key: Uint8Array;
  readonly rangeEnd: Uint8Array;
}

export function isSameRange(some: KeyRange, other: KeyRange): boolean {
  return bytesEqual(some.key, other.key) && bytesEqual(some.rangeEnd, other.rangeEnd);
}

const isZero = (bytes: Uint8Array) => bytes.length === 1 && bytes[0] === 0;

/** How a person would name a range. */
export function kindOfRange({ key, rangeEnd }: KeyRange): 'key' | 'prefix' | 'from' | 'between' | 'all' {
  if (rangeEnd.length === 0) return 'key';
  if (isZero(rangeEnd)) return isZero(key) || key.length === 0 ? 'all' : 'from';
  return bytesEqual(rangeEnd, prefixEnd(key)) ? 'prefix' : 'between';
}

/** Whether every key of `inner` is in `outer`. */
export function covers(outer: KeyRange, inner: KeyRange): boolean {
  return !isBefore(inner.key, outer.key) && !isBefore(endOf(outer), endOf(inner));
}

/** In etcd's order of keys; null is the end of all keys. */
export function isBefore(some: Uint8Array | null, other: Uint8Array | null): boolean {
  if (some === null || other === null) return some !== null;
  const at = sharedLength(some, other);
  return (some[at] ?? -1) < (other[at] ?? -1);
}

/** The first bytes after all keys of a range; null when it goes to the last key. */
export function endOf({ key, rangeEnd }: KeyRange): Uint8Array | null {
  if (rangeEnd.length === 0) return nextKey(key);
  return rangeEnd.length === 1 && rangeEnd[0] === 0 ? null : rangeEnd;
}

/** The first bytes after a key. */
export function nextKey(key: Uint8Array): Uint8Array {
  const next = new Uint8Array(key.length + 1);
  next.set(key);
  return next;
}
