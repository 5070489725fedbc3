import { bytesEqual, prefixEnd, toText } from '@shared/bytes';
import type { KeyRange } from '@shared/contract/keys';

/** Where Keys shows a key or a prefix; null for any other range. */
export function partsInKeys({ key, rangeEnd }: KeyRange): Readonly<Record<string, string>> | null {
  if (rangeEnd.length === 0) return { key: toText(key) };
  return bytesEqual(rangeEnd, prefixEnd(key)) ? { prefix: toText(key) } : null;
}
