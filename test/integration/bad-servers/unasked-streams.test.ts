import { afterEach, expect, it } from 'vitest';
import { status } from '../../../src-main/etcd/calls/maintenance';
import { Maintenance } from '../../../src-main/etcd/gen/maintenance_pb';
import { EtcdChannel } from '../../../src-main/etcd/links/channel';
import { LyingServer, type Reply } from '../../support/etcd/lying-server';
import { until } from '../../support/until';

const ends: (() => unknown)[] = [];
afterEach(async () => {
  for (const end of ends.splice(0).reverse()) await end();
});

it.each<[string, (reply: Reply) => void]>([
  ['pushes streams', (reply) => reply.push()],
  ['announces its answer over and over', (reply) => reply.inform()],
])('a server that %s instead of answering loses its connection', async (_name, send) => {
  let isClosed = false;
  const server = await LyingServer.start([
    [
      Maintenance.method.status,
      (reply) => {
        reply.session.once('close', () => (isClosed = true));
        send(reply);
      },
    ],
  ]);
  ends.push(() => server.stop());
  const channel = new EtcdChannel(server.endpoint, { deadlineMs: 60_000 });
  ends.push(() => channel.dispose());
  const asked = expect(status(channel)).rejects.toMatchObject({ code: 'ENDPOINT_UNREACHABLE' });
  await until('the connection is closed', () => isClosed);
  await asked;
});
