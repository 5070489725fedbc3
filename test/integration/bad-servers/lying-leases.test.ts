import { expect, it, onTestFinished } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { leaseTimeToLive } from '../../../src-main/etcd/calls/lease';
import { Lease } from '../../../src-main/etcd/gen/lease_pb';
import { EtcdClient } from '../../../src-main/etcd/links/client';
import { LyingServer } from '../../support/etcd/lying-server';

it('a megabyte for the time of a lease is refused before it is sent', async () => {
  const server = await LyingServer.start([
    [Lease.method.leaseTimeToLive, (reply) => reply.announce(2 ** 20)],
  ]);
  onTestFinished(() => server.stop());
  const client = new EtcdClient({ endpoints: [server.endpoint], log: silentLog });
  onTestFinished(() => client.dispose());
  await expect(leaseTimeToLive(client, 1n)).rejects.toMatchObject({
    data: { reason: { kind: 'too-large' } },
  });
});
