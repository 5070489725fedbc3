import { expect, it } from 'vitest';
import { Failure } from '../base/failure';
import { countAll } from './count-all';

const TWO = { keys: 2, checksum: 1 };
const ids = (length: number) => Array.from({ length }, (_, at) => BigInt(at));

it('a lease that has ended has no keys', async () => {
  const ended = new Failure('LEASE_NOT_FOUND', { lease: '3' });
  const count = (id: bigint) => (id === 3n ? Promise.reject(ended) : Promise.resolve(TWO));
  expect(await countAll(ids(20), count)).toEqual({ keys: 38, checksum: 19, isAll: true });
});

it('the count is not complete with hidden keys, or with too many leases', async () => {
  const count = (id: bigint) => Promise.resolve(id === 3n ? null : TWO);
  expect(await countAll(ids(20), count)).toEqual({ keys: 38, checksum: 19, isAll: false });
  expect(await countAll(ids(5001), () => Promise.resolve(TWO))).toEqual({
    keys: 10_000,
    checksum: 5000,
    isAll: false,
  });
});
