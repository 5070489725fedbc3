import { bytesEqual, startsWith } from '@shared/bytes';
import type { Listed } from '@shared/contract/sources';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { pickedRanges, rangeTest } from './picked-ranges';

const BYTES = [0, 1, 0xff];
const path = (minLength: number) =>
  fc.array(fc.constantFrom(...BYTES), { minLength, maxLength: 3 }).map((bytes) => Uint8Array.from(bytes));
const listed = fc.record({
  keys: fc.array(path(1), { maxLength: 5 }),
  folders: fc.array(path(0), { maxLength: 5 }),
});

/** All keys of up to four such bytes, in order. */
function keysAfter(start: readonly number[]): Uint8Array[] {
  if (start.length === 4) return [];
  return BYTES.flatMap((byte) => [Uint8Array.of(...start, byte), ...keysAfter([...start, byte])]);
}

function nearness(key: Uint8Array, { keys, folders }: Listed): number {
  if (keys.some((each) => bytesEqual(each, key))) return Infinity;
  return Math.max(-1, ...folders.filter((each) => startsWith(key, each)).map(({ length }) => length));
}

it('a key is in the ranges of a selection when its nearest entry is picked', () => {
  const all = keysAfter([]);
  fc.assert(
    fc.property(listed, listed, (picked, except) => {
      expect(all.filter(rangeTest(pickedRanges(picked, except)))).toEqual(
        all.filter((key) => nearness(key, picked) > nearness(key, except)),
      );
    }),
    { seed: 74, numRuns: 300 },
  );
});
