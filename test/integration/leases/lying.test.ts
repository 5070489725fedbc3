import { expect, it, onTestFinished, vi } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { Lease } from '../../../src-main/etcd/gen/lease_pb';
import { EtcdClient } from '../../../src-main/etcd/links/client';
import { leaseSource } from '../../../src-main/leases/source';
import { Self } from '../../../src-main/patterns/client/self';
import { inSessions } from '../../../src-main/patterns/client/session';
import { answering, encoded, LyingServer } from '../../support/etcd/lying-server';

const { leaseGrant, leaseTimeToLive } = Lease.method;

it('a negative granted TTL is a damaged answer', async () => {
  const answer = encoded(leaseTimeToLive.output, { ID: 1n, TTL: 5n, grantedTTL: -5n });
  const server = await LyingServer.start([[leaseTimeToLive, answering(answer)]]);
  onTestFinished(() => server.stop());
  const client = new EtcdClient({ endpoints: [server.endpoint], log: silentLog });
  onTestFinished(() => client.dispose());
  await expect(leaseSource(() => client).timeToLive(1n, { keys: false })).rejects.toMatchObject({
    code: 'ANSWER_UNREADABLE',
    data: { reason: { kind: 'ttl' } },
  });
});

it('a playground client backs off when each grant is answered with "lease not found"', async () => {
  let grants = 0;
  const server = await LyingServer.start([
    [
      leaseGrant,
      (reply) => {
        if (++grants === 6) vi.spyOn(self, 'insist').mockRejectedValue(new Error('enough'));
        reply.end({ code: 5, message: 'etcdserver: requested lease not found' });
      },
    ],
  ]);
  onTestFinished(() => server.stop());
  const access = { endpoints: [server.endpoint], user: null, tls: null };
  const self = new Self(
    { name: 'worker-1', role: 'worker', prefix: '/p/', clusterId: 0n, access, formerKey: null },
    () => undefined,
  );
  self.mirror.dispose();
  onTestFinished(() => self.etcd.dispose());
  const startedAt = performance.now();
  await expect(inSessions(self, () => expect.unreachable())).rejects.toThrow('enough');
  expect(performance.now() - startedAt).toBeGreaterThan(1000);
});
