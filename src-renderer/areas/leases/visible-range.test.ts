import { effectScope } from 'vue';
import { expect, it } from 'vitest';
import { useVisibleRange } from './visible-range';

const settle = () => new Promise((resolve) => setTimeout(resolve, 0));

/** A sight whose calls the test answers. */
function watched() {
  const calls: (readonly [number, number])[] = [];
  let answer: () => void = () => undefined;
  const look = (from: number, to: number) => {
    calls.push([from, to]);
    return new Promise<void>((resolve) => (answer = resolve));
  };
  const scope = effectScope();
  const visibleRange = scope.run(() => useVisibleRange(look));
  if (!visibleRange) throw new Error('no visible range');
  return { visibleRange, calls, answer: () => answer(), end: () => scope.stop() };
}

it('rows drawn together are reported once, and only when they change', async () => {
  const { visibleRange, calls, answer } = watched();
  for (const index of [4, 2, 3]) visibleRange.drawn(index);
  await settle();
  answer();
  await settle();
  for (const index of [2, 3, 4]) visibleRange.drawn(index);
  await settle();
  expect(calls).toEqual([[2, 5]]);
  visibleRange.again();
  await settle();
  expect(calls).toEqual([
    [2, 5],
    [2, 5],
  ]);
});

it('during a call the latest range waits, and those in between are skipped', async () => {
  const { visibleRange, calls, answer } = watched();
  for (const index of [1, 10, 20]) {
    visibleRange.drawn(index);
    await settle();
  }
  expect(calls).toEqual([[1, 2]]);
  answer();
  await settle();
  expect(calls).toEqual([
    [1, 2],
    [20, 21],
  ]);
});

it('nothing is reported once the list is closed', async () => {
  const { visibleRange, calls, end } = watched();
  end();
  visibleRange.drawn(1);
  await settle();
  expect(calls).toEqual([]);
});
