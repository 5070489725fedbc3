import { toText } from '@shared/bytes';
import type { FindingKeys } from '@shared/contract/client-findings';
import type { KeyRange } from '@shared/contract/keys';
import { endOf, isBefore, kindOfRange } from '@shared/key-ranges';

/** A range as the relay reports it, in base64. */
export interface SeenRange {
  readonly key: string;
  readonly rangeEnd: string | null;
}

/** How much of a key a finding shows. Bytes. */
const MAX_SHOWN = 200;

export const idOfRange = ({ key, rangeEnd }: SeenRange): string => `${key} ${rangeEnd ?? ''}`;

export function rangeOf({ key, rangeEnd }: SeenRange): KeyRange {
  return { key: Buffer.from(key, 'base64'), rangeEnd: Buffer.from(rangeEnd ?? '', 'base64') };
}

export function overlaps(some: KeyRange, other: KeyRange): boolean {
  return isBefore(some.key, endOf(other)) && isBefore(other.key, endOf(some));
}

export function keysOf(range: KeyRange): FindingKeys {
  const shown = (key: Uint8Array) => toText(key.subarray(0, MAX_SHOWN)) + (key.length > MAX_SHOWN ? '…' : '');
  return { kind: kindOfRange(range), key: shown(range.key), end: shown(range.rangeEnd) };
}
