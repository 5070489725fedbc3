import { expect, it, onTestFinished, vi } from 'vitest';
import { Failure } from '../../base/failure';
import { toDisposable } from '../../base/lifecycle';
import { grantsOf } from '../calls/grants';
import type { EtcdClient } from '../client/client';
import { GrantsWatch } from './grants-watch';

vi.mock('../calls/grants', { spy: true });

it.each([
  [2, 26],
  [200, 2],
])('reads %i roles %i times in 100 s when the Raft log tells nothing', async (roles, times) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  vi.mocked(grantsOf).mockClear().mockResolvedValue({ read: [], write: [], roles });
  const refusal = new Failure('PERMISSION_DENIED', { user: 'ann', action: 'Status', key: null });
  const onReconnect = () => toDisposable(() => undefined);
  const client = { user: 'ann', call: () => Promise.reject(refusal), onReconnect } as unknown as EtcdClient;
  const following = GrantsWatch.of(client).follow(() => undefined);
  await vi.advanceTimersByTimeAsync(100_000);
  await following.dispose();
  expect(grantsOf).toHaveBeenCalledTimes(times);
});
