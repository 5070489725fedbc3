import type { KeyRange } from '@shared/contract/keys';
import { endOf } from '@shared/key-ranges';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { mergeRanges, permittedIn } from './ranges';

/** Keys of one byte each, so that every key can be tried. */
const keys = Array.from({ length: 12 }, (_, at) => Uint8Array.of(at + 1));
const rangeOf = ([from, to]: readonly [number, number]): KeyRange => ({
  key: Uint8Array.of(from),
  rangeEnd: to === 0 ? new Uint8Array() : to === 13 ? Uint8Array.of(0) : Uint8Array.of(to),
});
const has = (ranges: readonly KeyRange[], key: Uint8Array) =>
  ranges.some((range) => {
    const end = endOf(range);
    return Buffer.compare(key, range.key) >= 0 && (end === null || Buffer.compare(key, end) < 0);
  });

test('what is granted in a range is told for each of its keys, whatever the roles grant', () => {
  const range = fc.tuple(fc.integer({ min: 1, max: 12 }), fc.integer({ min: 0, max: 13 })).map(rangeOf);
  const ranges = fc.array(range, { maxLength: 8 });
  fc.assert(
    fc.property(range, ranges, ranges, (asked, mayRead, mayWrite) => {
      const parts = permittedIn(asked, { read: mergeRanges(mayRead), write: mergeRanges(mayWrite) });
      for (const key of keys) {
        const [read, write] = [mayRead, mayWrite].map((some) => has([asked], key) && has(some, key));
        const access = read && write ? 'readwrite' : read ? 'read' : write ? 'write' : null;
        const told = parts.filter((part) => has([part], key)).map((part) => part.access);
        expect(told).toEqual(access === null ? [] : [access]);
      }
      expect(parts).toEqual([...parts].sort((a, b) => Buffer.compare(a.key, b.key)));
    }),
    { numRuns: 1000 },
  );
});

test('of ten thousand permissions each is looked at a few times', () => {
  let looks = 0;
  const key = (at: number) => Buffer.from(String(at).padStart(6, '0'));
  const some = Array.from({ length: 10_000 }, (_, at) => ({
    get key() {
      looks++;
      return key(2 * at);
    },
    rangeEnd: key(2 * at + 1),
  }));
  const all = { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0) };
  const parts = permittedIn(all, { read: some, write: some.filter((_, at) => at % 2 === 0) });
  expect(parts.map(({ access }) => access)).toEqual(
    some.map((_, at) => (at % 2 === 0 ? 'readwrite' : 'read')),
  );
  expect(looks).toBeLessThan(10 * some.length);
});
