import { createHash } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { ScanEnds } from './scan-ends';

const KEYS = 300_000;
const padded = (n: number, width: number) => String(Math.floor(n)).padStart(width, '0');
const hash = (n: number) => createHash('md5').update(String(n)).digest('hex');

const keyspaces: Readonly<Record<string, (n: number) => string>> = {
  numbers: (n) => `/jobs/${n}`,
  'folders with long names': (n) => `/services/${padded(n / 1000, 6)}/instances/${padded(n, 9)}`,
  'large folders with random names': (n) => `/pods/${hash(n % 30)}/replica-${padded(n / 30, 5)}`,
  'random bytes': (n) => Buffer.from(hash(n), 'hex').toString('latin1'),
};

/** The calls of a scan, and the keys that etcd walks for them. */
function costOf(keys: readonly string[], limit: number) {
  const ends = new ScanEnds();
  const cost = { calls: 0, walked: 0 };
  for (let from = 0; ;) {
    const to = ends.next ? rankOf(keys, Buffer.from(ends.next).toString('latin1')) : keys.length;
    const kvs = keys
      .slice(from, Math.min(to, from + limit))
      .map((key) => ({ key: Buffer.from(key, 'latin1') }));
    cost.calls++;
    cost.walked += to - from;
    if (!ends.next && to - from <= limit) return cost;
    ends.learn({ kvs, more: to - from > limit, count: BigInt(to - from) }, limit);
    from += kvs.length;
  }
}

function rankOf(keys: readonly string[], key: string): number {
  let [low, high] = [0, keys.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((keys[middle] ?? '') < key) low = middle + 1;
    else high = middle;
  }
  return low;
}

describe.each(Object.entries(keyspaces))('a scan of %s', { tags: ['long'] }, (_, keyOf) => {
  it('wastes few calls, and etcd walks few keys for each', () => {
    const keys = Array.from({ length: KEYS }, (_, n) => keyOf(n)).sort();
    for (const limit of [16, 1000, 10_000]) {
      const { calls, walked } = costOf(keys, limit);
      expect.soft(calls).toBeLessThan((1.5 * KEYS) / limit + 300);
      // Without guesses, etcd would walk half of all keys for each page.
      expect.soft(walked / calls).toBeLessThan(8 * Math.max(limit, 4000));
    }
  });
});
