import type { Belief } from '@shared/contract/playground';
import { afterEach, expect, it, vi } from 'vitest';
import { pause } from '../../base/live';
import { grantLease, keepAliveOnce } from '../../etcd/calls/lease';
import { systemTls } from '../../etcd/tls/security';
import type { ClientOrder } from './protocol';
import { ClientContext } from './context';
import { inSessions } from './session';

vi.mock('../../etcd/calls/lease', { spy: true });
vi.mock('../../etcd/client/client');
vi.mock('../../etcd/watch/mirror');
afterEach(() => void vi.useRealTimers());

const order: ClientOrder = {
  name: 'candidate-1',
  role: 'candidate',
  prefix: '/',
  clusterId: 0n,
  spec: { endpoints: [], user: null, tls: systemTls },
  formerKey: null,
};

it('a renewal stalls only when it takes longer than usual on that link', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  let roundTripMs = 500;
  vi.mocked(grantLease).mockImplementation(() => pause(roundTripMs).then(() => ({ id: 1n, ttl: 5 })));
  vi.mocked(keepAliveOnce).mockImplementation(() => pause(roundTripMs).then(() => 5));
  const beliefs: Partial<Belief>[] = [];
  const context = new ClientContext(order, (message) => {
    if (message.kind === 'belief') beliefs.push(message.belief);
  });
  void inSessions(context, () => new Promise(() => undefined));
  await vi.advanceTimersByTimeAsync(5200);
  expect(beliefs).not.toContainEqual({ isInTouch: false });
  roundTripMs = 900;
  await vi.advanceTimersByTimeAsync(2000);
  expect(beliefs.slice(-2)).toEqual([{ isInTouch: false }, { isInTouch: true, stalledMs: 400 }]);
  await vi.advanceTimersByTimeAsync(20_000);
  expect(beliefs.slice(-2)).not.toContainEqual({ isInTouch: false });
});
