import { expect, it } from 'vitest';
import type { Sample } from './key-history';
import { sampledBytes } from './version-sizes';

const LAST = 1_000_000n;

/** Versions 2 to 101 are a burst of large values between two small ones. */
it.each([
  ['right after its creation', 11n],
  ['long before and after its other writes', 400_000n],
  ['just before its last write', LAST - 100n],
])('a key that was large %s is estimated within a tenth', async (_when, start) => {
  const from = { version: 1, revision: 10n, bytes: 1 };
  const burst = Array.from({ length: 100 }, (_, at) => ({
    version: at + 2,
    revision: start + BigInt(at),
    bytes: 1000,
  }));
  const all: Sample[] = [from, ...burst];
  const read = (revision: bigint) =>
    Promise.resolve(all.findLast((each) => each.revision <= revision) ?? null);
  const bytes = await sampledBytes({ from, to: { version: 102, revision: LAST, bytes: 1 } }, 1n, read);
  expect(Math.abs(bytes - 100_000)).toBeLessThan(10_000);
});
