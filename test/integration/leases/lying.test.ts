import { expect, it, onTestFinished, vi } from 'vitest';
import { Backoff } from '../../../src-main/base/scheduling/backoff';
import { Lease } from '../../../src-main/etcd/gen/lease_pb';
import { ClientContext } from '../../../src-main/patterns/client/context';
import { inSessions } from '../../../src-main/patterns/client/session';
import { LyingServer } from '../../support/etcd/lying-server';

const { leaseGrant } = Lease.method;

it('a playground client backs off when each grant is answered with "lease not found"', async () => {
  let grants = 0;
  const server = await LyingServer.start([
    [
      leaseGrant,
      (reply) => {
        if (++grants === 6) vi.spyOn(self, 'retry').mockRejectedValue(new Error('enough'));
        reply.end({ code: 5, message: 'etcdserver: requested lease not found' });
      },
    ],
  ]);
  onTestFinished(() => server.stop());
  const spec = { endpoints: [server.endpoint], user: null, tls: null };
  const self = new ClientContext(
    { name: 'worker-1', role: 'worker', prefix: '/p/', clusterId: 0n, spec, formerKey: null },
    () => undefined,
  );
  self.mirror.dispose();
  onTestFinished(() => self.etcd.dispose());
  const waits = vi.spyOn(Backoff.prototype, 'next');
  onTestFinished(() => waits.mockRestore());
  await expect(inSessions(self, () => expect.unreachable())).rejects.toThrow('enough');
  expect(waits.mock.results.map(({ value }) => Number(value))).toEqual(
    expect.arrayContaining([100, 200, 400]),
  );
});
