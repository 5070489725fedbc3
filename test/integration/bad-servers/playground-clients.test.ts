import { resolve } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { KV } from '../../../src-main/etcd/gen/kv_pb';
import { Watch } from '../../../src-main/etcd/gen/watch_pb';
import { ClientProcess } from '../../../src-main/patterns/playground/client-process';
import { answering, encoded, LyingServer } from '../../support/etcd/lying-server';

it('a client of a playground drops an answer of 9 MiB at its first bytes', async () => {
  const header = { memberId: 1n, clusterId: 1n, revision: 5n };
  const server = await LyingServer.start([
    [KV.method.range, answering(encoded(KV.method.range.output, { header }))],
    [
      Watch.method.watch,
      (reply) => {
        reply.send(encoded(Watch.method.watch.output, { header, created: true }));
        reply.announce(9 * 2 ** 20);
      },
    ],
  ]);
  onTestFinished(() => server.stop());
  const access = { endpoints: [server.endpoint], user: null, tls: null };
  const client = new ClientProcess(
    { name: 'consumer', role: 'consumer', prefix: '/p/', clusterId: 0n, access, formerKey: null },
    { program: resolve('out', 'preload', 'playground.js'), log: silentLog, hear: () => undefined },
  );
  onTestFinished(() => {
    client.act('kill');
    return client.ended;
  });

  // The rest of the answer never comes, so a client that waits for it opens no other watch.
  await expect.poll(() => server.calls.get('Watch')).toBeGreaterThan(2);
});
