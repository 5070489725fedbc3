import { expect, it, onTestFinished, vi } from 'vitest';
import { Lease } from '../../../src-main/etcd/gen/lease_pb';
import { ClientContext } from '../../../src-main/patterns/client/context';
import { inSessions } from '../../../src-main/patterns/client/session';
import { encoded, type Lie, LyingServer } from '../../support/etcd/lying-server';

it('a client whose rounds end at once begins them less and less often', async () => {
  const grant: Lie = (reply) => {
    reply.send(encoded(Lease.method.leaseGrant.output, { ID: 7n, TTL: 5n }));
    reply.end();
  };
  const server = await LyingServer.start([[Lease.method.leaseGrant, grant]]);
  onTestFinished(() => server.stop());
  const spec = { endpoints: [server.endpoint], user: null, tls: null };
  const self = new ClientContext(
    { name: 'worker-1', role: 'worker', prefix: '/lock/', clusterId: 0n, spec, formerKey: null },
    () => undefined,
  );
  onTestFinished(() => {
    self.mirror.dispose();
    self.etcd.dispose();
    vi.useRealTimers();
  });

  let rounds = 0;
  await new Promise<void>((begun) => {
    void inSessions(self, () => {
      if (++rounds === 1) vi.useFakeTimers({ toFake: ['setTimeout', 'performance'] });
      begun();
      return rounds < 100 ? Promise.resolve() : new Promise(() => undefined);
    });
  });
  await vi.advanceTimersByTimeAsync(5000);
  expect(rounds).toBeGreaterThan(5);
  expect(rounds).toBeLessThan(15);
});
