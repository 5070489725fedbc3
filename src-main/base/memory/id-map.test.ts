import { expect, it } from 'vitest';
import { IdMap } from './id-map';

it('gives back each ID as it was, whatever its sign and size', () => {
  const ids = [0n, 5n, -5n, 2n ** 63n - 1n, -(2n ** 63n), 2n ** 64n - 1n];
  const map = new IdMap<string>();
  for (const id of ids) map.set(id, String(id));
  expect([...map]).toEqual(ids.map((id) => [id, String(id)]));
  map.delete(5n);
  expect([map.has(5n), map.get(-5n), map.size]).toEqual([false, '-5', 5]);
});
