import { expect, it, vi } from 'vitest';
import { LiveKeys } from './index/live-keys';
import { Reconcile } from './reconcile';
import { allKeys } from './source/source';

const keyAt = (at: number) => Buffer.from(String(at).padStart(5, '0'));

it('a listing that thins out the keys gets its pauses, and copies only the keys that it removes', () => {
  const keys = new LiveKeys();
  for (let at = 1; at <= 10_000; at++) keys.insert(keyAt(at));
  const copied = vi.spyOn(keys.index, 'at');
  const reconcile = new Reconcile(keys, allKeys);
  let pauses = 0;
  for (let at = 100; at <= 10_000; at += 100) {
    while (!reconcile.clearBefore(keyAt(at))) pauses++;
    reconcile.take(keyAt(at));
  }
  expect(keys.index.size).toBe(100);
  expect(pauses).toBeGreaterThan(30);
  expect(copied).toHaveBeenCalledTimes(9900);
});
