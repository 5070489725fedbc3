import { expect, it, vi } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { Watch, WatchResponseSchema } from '../../../src-main/etcd/gen/watch_pb';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { type WatchListener, WatchSession } from '../../../src-main/etcd/watch/watch';
import { encoded, LyingServer } from '../../support/etcd/lying-server';
import { kept } from '../../support/for-test';
import { until } from '../../support/until';

it.each([
  ['one key', '', ['b']],
  ['a range', 'c', ['b', 'b/1']],
  ['all keys from one on', '\0', ['b', 'b/1', 'c']],
])('a watch of %s drops the events of other keys', async (_, end, wanted) => {
  const events = ['a', 'b', 'b/1', 'c'].map((key) => ({ kv: { key: Buffer.from(key), modRevision: 6n } }));
  const server = await LyingServer.start([
    [
      Watch.method.watch,
      (reply) => {
        reply.send(encoded(WatchResponseSchema, { header: { revision: 5n }, created: true }));
        reply.send(encoded(WatchResponseSchema, { header: { revision: 6n }, events }));
      },
    ],
  ]);
  kept({ dispose: () => server.stop() });
  const client = kept(new EtcdClient({ endpoints: [server.endpoint], log: silentLog }));
  const told: string[] = [];
  const listener: WatchListener = {
    events: (batch) => told.push(...batch.map(({ kv }) => Buffer.from(kv?.key ?? []).toString())),
    gap: vi.fn(),
    uncertain: vi.fn(),
    wentBack: vi.fn(),
  };
  const range = { key: Buffer.from('b'), rangeEnd: Buffer.from(end) };
  const watch = kept(new WatchSession(client, range, listener, silentLog));
  await until('the revision has come', () => watch.revision === 6n);
  expect(told).toEqual(wanted);
});
