import { expect, it, vi } from 'vitest';
import { Failure } from '../base/failure';
import { revokeAll } from './revoke-all';

const ids = Array.from({ length: 200 }, (_, at) => BigInt(at));

/** Revokes 200 leases; `atFifty` runs before the lease 50 is revoked. */
function revoking(atFifty: (abort: AbortController) => void) {
  const abort = new AbortController();
  const seen = { revoked: 0, told: 0 };
  const revoke = async (id: bigint) => {
    await new Promise((resolve) => setImmediate(resolve));
    if (id === 50n) atFifty(abort);
    seen.revoked++;
  };
  const ended = revokeAll(ids, revoke, {
    signal: abort.signal,
    step: () => undefined,
    progress: (count) => (seen.told = count?.done ?? 0),
  });
  return { seen, ended };
}

it('a lease that ended before its turn is no failure', async () => {
  const { ended } = revoking(() => {
    throw new Failure('LEASE_NOT_FOUND', { lease: '32' });
  });
  expect(await ended).toEqual({ count: 200 });
});

it.each([
  ['a cancel', (abort: AbortController) => abort.abort()],
  [
    'a failure',
    () => {
      throw new Failure('NO_LEADER', { endpoint: 'x' });
    },
  ],
])('after %s no more are sent, and the progress counts all that were', async (_, atFifty) => {
  const { seen, ended } = revoking(atFifty);
  await expect(ended).rejects.toThrow();
  expect(seen.told).toBe(seen.revoked);
  expect(seen.revoked).toBeGreaterThanOrEqual(57);
  expect(seen.revoked).toBeLessThanOrEqual(58);
});

it('a revocation without an answer is not sent again, because its ID may be another lease by then', async () => {
  let attempts = 0;
  const { seen, ended } = revoking(() => {
    attempts++;
    throw new Failure('OUTCOME_UNKNOWN', { action: 'LeaseRevoke', endpoint: 'x', because: [] });
  });
  await expect(ended).rejects.toMatchObject({ code: 'OUTCOME_UNKNOWN' });
  expect(attempts).toBe(1);
  expect(seen).toEqual({ revoked: 199, told: 199 });
});

it('no more are sent when none gets an answer', async () => {
  const revoke = vi.fn(() =>
    Promise.reject(new Failure('OUTCOME_UNKNOWN', { action: 'LeaseRevoke', endpoint: 'x', because: [] })),
  );
  const report = { signal: new AbortController().signal, step: () => undefined, progress: () => undefined };
  await expect(revokeAll(ids, revoke, report)).rejects.toMatchObject({ code: 'OUTCOME_UNKNOWN' });
  expect(revoke.mock.calls.length).toBeLessThan(40);
});

it('a revocation without an answer stays unknown, also when the others are cancelled', async () => {
  const abort = new AbortController();
  const revoke = async (id: bigint) => {
    if (abort.signal.aborted) throw new Failure('CANCELLED', { action: 'LeaseRevoke' });
    await new Promise((resolve) => setImmediate(resolve));
    abort.abort();
    if (id === 1n)
      throw new Failure('OUTCOME_UNKNOWN', { action: 'LeaseRevoke', endpoint: 'x', because: [] });
  };
  const report = { signal: abort.signal, step: () => undefined, progress: () => undefined };
  await expect(revokeAll(ids, revoke, report)).rejects.toMatchObject({ code: 'OUTCOME_UNKNOWN' });
});
