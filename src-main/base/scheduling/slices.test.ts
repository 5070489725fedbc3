import fc from 'fast-check';
import { expect, test } from 'vitest';
import { sortedInSlices } from './slices';

interface Item {
  readonly by: number;
}
const order = (some: Item, other: Item) => some.by - other.by;

test('items are sorted in slices as they are at once', async () => {
  const items = fc.array(fc.record({ by: fc.nat(20) }), { maxLength: 70 });
  await fc.assert(
    fc.asyncProperty(items, async (some) => {
      const sorted = await sortedInSlices(undefined, some, order);
      const atOnce = [...some].sort(order);
      expect(sorted.every((item, at) => item === atOnce[at]) && sorted.length === some.length).toBe(true);
    }),
  );
});

test('others have their turn while many items are sorted, and may end it', async () => {
  const items = Array.from({ length: 200_000 }, (_, at) => ({ by: (at * 7919) % 200_000 }));
  const end = new AbortController();
  setImmediate(() => end.abort(new Error('enough')));
  await expect(sortedInSlices(end.signal, items, order)).rejects.toThrow('enough');
});
