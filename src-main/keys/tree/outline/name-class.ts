/**
 * Numbers of one length are in number order already. So a folder needs no sorting: it shows its children class by class,
 * each class in etcd's order. The class of a number is its length; other names come before or after all numbers.
 */
const BEFORE = 0;
/** Enough for 64 bits. */
const MAX_DIGITS = 20;
/** A name that begins with a digit and is no list index, such as a hash, an address or `007`. */
export const NO_INDEX = MAX_DIGITS + 1;
const AFTER = NO_INDEX + 1;
export const CLASSES = AFTER + 1;

export const ZERO = 0x30;
export const NINE = 0x39;

/** The class of the name in `[from, to)`. An empty name goes by the delimiter behind it, as it does in etcd's order. */
export function nameClass(bytes: Uint8Array, from: number, to: number): number {
  const first = bytes[from] ?? 0;
  if (first < ZERO) return BEFORE;
  if (first > NINE) return AFTER;
  const length = to - from;
  if (length === 0 || length > MAX_DIGITS || (first === ZERO && length > 1)) return NO_INDEX;
  for (let at = from + 1; at < to; at++) {
    const byte = bytes[at] ?? 0;
    if (byte < ZERO || byte > NINE) return NO_INDEX;
  }
  return length;
}
