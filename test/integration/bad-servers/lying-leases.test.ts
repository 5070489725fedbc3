import { expect, it, onTestFinished } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { leaseTimeToLive } from '../../../src-main/etcd/calls/lease';
import { Lease } from '../../../src-main/etcd/gen/lease_pb';
import { EtcdClient } from '../../../src-main/etcd/links/client';
import { answering, encoded, LyingServer } from '../../support/etcd/lying-server';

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

const { output } = Lease.method.leaseTimeToLive;
it.each([
  ['keys', encoded(output, { TTL: -1n, keys: [new Uint8Array(1e6)] })],
  // Field 15, with 16,384 bytes.
  [
    'padding',
    Buffer.concat([encoded(output, { TTL: -1n }), Buffer.from('7a808001', 'hex'), Buffer.alloc(2 ** 14)]),
  ],
])('an answer that a lease is gone is unusable when it has %s', async (_, answer) => {
  const server = await LyingServer.start([[Lease.method.leaseTimeToLive, answering(answer)]]);
  onTestFinished(() => server.stop());
  const client = new EtcdClient({ endpoints: [server.endpoint], log: silentLog });
  onTestFinished(() => client.dispose());
  await expect(leaseTimeToLive(client, 1n, { keys: true })).rejects.toMatchObject({
    code: 'ANSWER_UNREADABLE',
  });
});
