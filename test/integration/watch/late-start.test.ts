import { expect, it, onTestFinished } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { KV, RangeResponseSchema } from '../../../src-main/etcd/gen/kv_pb';
import { Maintenance, StatusResponseSchema } from '../../../src-main/etcd/gen/maintenance_pb';
import { Watch, WatchResponseSchema } from '../../../src-main/etcd/gen/watch_pb';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { LoggedWatch } from '../../../src-main/watch/logged-watch';
import { sessionSource } from '../../../src-main/watch/session-feed';
import { encoded, LyingServer, type Reply } from '../../support/etcd/lying-server';

function answer(reply: Reply, bytes: Uint8Array): void {
  reply.send(bytes);
  reply.end();
}

it('a watch log that is behind before it opens does not open as live', async () => {
  const header = { revision: 100n, clusterId: 1n, memberId: 1n };
  // On this version, a watch opens only after a read. That read is held until the one that confirms the lag.
  const status = encoded(StatusResponseSchema, { header, leader: 1n, version: '3.4.23' });
  const reads: Reply[] = [];
  const read = (reply: Reply) => {
    if (reads.push(reply) === 2)
      for (const each of reads) answer(each, encoded(RangeResponseSchema, { header }));
  };
  const server = await LyingServer.start([
    [Maintenance.method.status, (reply) => answer(reply, status)],
    [Watch.method.watch, (reply) => reply.send(encoded(WatchResponseSchema, { header, created: true }))],
    [KV.method.range, read],
  ]);
  onTestFinished(() => server.stop());
  const client = new EtcdClient({ endpoints: [server.endpoint], log: silentLog });
  onTestFinished(() => client.dispose());
  const { open } = sessionSource(client, silentLog);
  const watch = new LoggedWatch({
    id: 'w',
    range: { kind: 'all' },
    from: 50n,
    open,
    changed: () => undefined,
  });
  onTestFinished(() => watch.dispose());
  await watch.taken;
  expect(watch.info.phase).toMatchObject({ kind: 'behind', revision: '100' });
});
