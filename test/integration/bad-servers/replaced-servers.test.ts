import { expect, it, onTestFinished } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { put } from '../../../src-main/etcd/calls/kv';
import { Maintenance } from '../../../src-main/etcd/gen/maintenance_pb';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { answering, encoded, LyingServer } from '../../support/etcd/lying-server';
import { remoteOf } from '../../support/etcd/remote';

it('a waiting write is known not to be sent when the next leader is of another cluster', async () => {
  const { status } = Maintenance.method;
  const restored = { header: { clusterId: 1n, memberId: 1n, revision: 5n }, leader: 1n };
  const left = { header: { clusterId: 1n, memberId: 2n, revision: 5n }, leader: 1n };
  const servers = await Promise.all(
    [restored, left].map((told) =>
      LyingServer.start([
        [
          status,
          (reply, request) => {
            if (told.leader === 0n) reply.end({ code: 14, message: 'etcdserver: no leader' });
            else answering(encoded(status.output, told))(reply, request);
          },
        ],
      ]),
    ),
  );
  const client = new EtcdClient({ endpoints: servers.map(({ endpoint }) => endpoint), log: silentLog });
  onTestFinished(async () => {
    client.dispose();
    for (const server of servers) await server.stop();
  });
  await client.check();
  restored.leader = left.leader = 0n;
  const written = put(client, { key: Uint8Array.of(1), value: Uint8Array.of(2) }).catch(
    (error: unknown) => error,
  );
  await expect.poll(() => client.held.state.value).toHaveLength(1);
  restored.header.clusterId = 7n;
  restored.leader = 1n;
  expect(await written).toMatchObject({ code: 'DIFFERENT_CLUSTERS' });
  expect(servers.some(({ calls }) => calls.has('Put'))).toBe(false);
});

it('signing in as another user does not choose the one of two clusters that still answers', async () => {
  const { status } = Maintenance.method;
  const serverOf = (clusterId: bigint) => {
    const told = { header: { clusterId, memberId: clusterId, revision: 5n }, leader: clusterId };
    return LyingServer.start([[status, answering(encoded(status.output, told))]]);
  };
  const [dead, other] = await Promise.all([serverOf(1n), serverOf(2n)]);
  const remote = remoteOf([dead.endpoint, other.endpoint], { user: 'ann' });
  onTestFinished(() => {
    remote.dispose();
    return other.stop();
  });
  await remote.client.check();
  await dead.stop();
  remote.change({ ...remote.record, user: null }, null);
  await expect(put(remote.client, { key: Uint8Array.of(1) })).rejects.toMatchObject({
    code: 'DIFFERENT_CLUSTERS',
  });
});
