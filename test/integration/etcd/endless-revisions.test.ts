import { afterEach, expect, it } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { WatchSession } from '../../../src-main/etcd/watch/watch';
import { Watch, WatchResponseSchema } from '../../../src-main/etcd/gen/watch_pb';
import { EtcdClient } from '../../../src-main/etcd/links/client';
import { encoded, LyingServer } from '../../support/etcd/lying-server';
import { until } from '../../support/until';

const ends: (() => unknown)[] = [];
afterEach(async () => {
  for (const end of ends.splice(0).reverse()) await end();
});

const nothing = () => undefined;
const listener = { events: nothing, gap: nothing, uncertain: nothing, wentBack: nothing };
const key = Uint8Array.of(1);

/** A part of revision 6 with a value of so many bytes; more follow. */
const partOf = (bytes: number) =>
  encoded(WatchResponseSchema, {
    header: { revision: 6n },
    fragment: true,
    events: [{ kv: { key, value: new Uint8Array(bytes), modRevision: 6n } }],
  });

/** So many watches of a server that sends each of them `parts` parts. */
async function watchesOf(count: number, part: Uint8Array, parts: number) {
  const server = await LyingServer.start([
    [
      Watch.method.watch,
      (reply) => {
        for (let sent = 0; sent < parts; sent++) reply.send(part);
      },
    ],
  ]);
  ends.push(() => server.stop());
  const client = new EtcdClient({ endpoints: [server.endpoint], log: silentLog });
  ends.push(() => client.dispose());
  const watches = Array.from(
    { length: count },
    () => new WatchSession(client, { key, startRevision: 6n }, listener, silentLog),
  );
  ends.push(() => watches.forEach((watch) => watch.dispose()));
  const failures = () =>
    watches.flatMap(({ state: { value } }) => (value.kind === 'connecting' ? (value.failure ?? []) : []));
  await until('a watch has failed', () => failures().length > 0, { deadlineMs: 20_000 });
  expect(failures()[0]).toEqual({
    code: 'ANSWER_TOO_LARGE',
    data: { endpoint: server.endpoint, action: 'Watch', limitMib: 512 },
  });
}

it.each([
  ['small', 1, 5000],
  ['large', 20 * 2 ** 20, 30],
])('a revision in %s parts without an end is not kept in memory', async (_, bytes, parts) => {
  await watchesOf(1, partOf(bytes), parts);
});

it('all watches of a connection together keep no more of such revisions', async () => {
  await watchesOf(4, partOf(20 * 2 ** 20), 8);
});
