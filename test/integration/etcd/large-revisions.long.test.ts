import { fromBinary } from '@bufbuild/protobuf';
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { DisposableStore } from '../../../src-main/base/lifecycle';
import { silentLog } from '../../../src-main/base/log';
import { EventLoopYielder } from '../../../src-main/base/scheduling/slices';
import { deleteRange, put, putOperation, txn } from '../../../src-main/etcd/calls/kv';
import { WatchSession } from '../../../src-main/etcd/watch/watch';
import { type Event, Event_EventType } from '../../../src-main/etcd/gen/mvcc_pb';
import { Watch, WatchRequestSchema, WatchResponseSchema } from '../../../src-main/etcd/gen/watch_pb';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { Keyspace } from '../../../src-main/keys/keyspace';
import { etcdSource } from '../../../src-main/keys/source/etcd-source';
import { LoggedWatch } from '../../../src-main/watch/logged-watch';
import { sessionSource } from '../../../src-main/watch/session-feed';
import { etcdFolders, startCluster, type TestCluster } from '../../support/etcd/etcd';
import { encoded, LyingServer, type Reply } from '../../support/etcd/lying-server';
import { scaled } from '../../support/matrix';
import { until } from '../../support/until';

const KEYS = scaled(15_000, 300_000);
const text = (value: string) => new TextEncoder().encode(value);
const keyOf = (at: number) => text(`large/${String(at).padStart(24, '0')}`);

let store = new DisposableStore();
afterEach(async () => {
  await store.dispose();
  store = new DisposableStore();
});

const clientOf = (endpoints: readonly string[]) => store.add(new EtcdClient({ endpoints, log: silentLog }));

/** Ends each slice of work at its first check of the clock, so that the slices are the same on any machine. */
function useShortestSlices(): void {
  const isDue = vi.spyOn(EventLoopYielder.prototype, 'isDue', 'get').mockReturnValue(true);
  onTestFinished(() => isDue.mockRestore());
}

/** A response that deletes so many keys at revision 6. */
function deletions(count: number, fragment = false, from = 0): Uint8Array {
  const events = Array.from({ length: count }, (_, at) => ({
    type: Event_EventType.DELETE,
    kv: { key: keyOf(from + at), modRevision: 6n },
    prevKv: { key: keyOf(from + at), value: text('v'), createRevision: 5n, modRevision: 5n, version: 1n },
  }));
  return encoded(WatchResponseSchema, { header: { revision: 6n }, events, fragment });
}

const afterwards = encoded(WatchResponseSchema, {
  header: { revision: 7n },
  events: [{ kv: { key: text('after'), modRevision: 7n, createRevision: 7n, version: 1n } }],
});

/** A watch from revision 6 on of a server that answers each of its requests with `reply`; what it has delivered. */
async function watched(reply: (reply: Reply, start: bigint) => void) {
  const server = await LyingServer.start([
    [
      Watch.method.watch,
      (to, request) => {
        const { requestUnion } = fromBinary(WatchRequestSchema, request);
        to.send(encoded(WatchResponseSchema, { header: { revision: 5n }, created: true }));
        reply(to, requestUnion.case === 'createRequest' ? requestUnion.value.startRevision : 0n);
      },
    ],
  ]);
  store.defer(() => server.stop());
  const got: string[] = [];
  let heard: () => void = () => undefined;
  const listener = {
    events: (events: readonly Event[]) => {
      for (const { kv } of events) got.push(Buffer.from(kv?.key ?? []).toString());
      heard();
    },
    gap: () => undefined,
    uncertain: () => undefined,
    wentBack: () => undefined,
  };
  const range = { key: text('a'), rangeEnd: text('z'), startRevision: 6n, prevKv: true };
  const client = clientOf([server.endpoint]);
  const session = store.add(new WatchSession(client, range, listener, silentLog));
  return { client, session, got, server, onEvents: (call: () => void) => void (heard = call) };
}

it('a few events with long keys reach the listener in several turns of the event loop', async () => {
  useShortestSlices();
  const events = Array.from({ length: 20 }, (_, at) => ({
    kv: { key: text(`k${at}`.padEnd(2 ** 20, 'x')), modRevision: 6n, createRevision: 6n, version: 1n },
  }));
  const watch = await watched((reply) =>
    reply.send(encoded(WatchResponseSchema, { header: { revision: 6n }, events })),
  );
  const afterTurns = new Set<number>();
  watch.onEvents(() => void setImmediate(() => afterTurns.add(watch.got.length)));
  await until('all is there', () => afterTurns.has(events.length));
  expect(afterTurns.size).toBeGreaterThanOrEqual(10);
});

const all = Array.from({ length: KEYS }, (_, at) => Buffer.from(keyOf(at)).toString());

describe(`a revision of ${KEYS} events`, () => {
  const whole = deletions(KEYS);
  const parts = Array.from({ length: 15 }, (_, at) => deletions(KEYS / 15, at < 14, (at * KEYS) / 15));

  it.each([
    ['one response', [whole]],
    ['parts', parts],
  ])('in %s arrives whole and in order, and is read and delivered in slices', async (_, responses) => {
    useShortestSlices();
    const yieldNow = vi.spyOn(EventLoopYielder.prototype, 'yieldNow');
    onTestFinished(() => yieldNow.mockRestore());
    const watch = await watched((reply) => {
      for (const response of [...responses, afterwards]) reply.send(response);
    });
    /** The slices in which events were delivered, by their number. */
    const slices = new Set<number>();
    watch.onEvents(() => slices.add(yieldNow.mock.calls.length));
    await until('all is there', () => watch.session.revision === 7n);
    expect(watch.got).toEqual([...all, 'after']);
    const [slicesOfReading] = slices;
    expect(slicesOfReading).toBeGreaterThan(KEYS / 100);
    expect(slices.size).toBeGreaterThan(KEYS / 500);
  });

  it('is brought to its end when the connection is lost meanwhile, and not asked for again', async () => {
    useShortestSlices();
    const starts: bigint[] = [];
    const watch = await watched((reply, start) => {
      starts.push(start);
      if (starts.length > 1) return;
      watch.onEvents(() => {
        watch.onEvents(() => undefined);
        reply.session.destroy();
      });
      reply.send(whole);
      reply.send(afterwards);
    });
    await until('it is asked again', () => starts.length === 2);
    expect(starts[1]).toBe(watch.got.length > KEYS ? 8n : 7n);
    expect(watch.got.slice(0, KEYS)).toEqual(all);
  });

  it.each(['its watch', 'the client'])('brings nothing more once %s has ended', async (which) => {
    const watch = await watched((reply) => reply.send(whole));
    let calls = 0;
    watch.onEvents(() => {
      calls++;
      if (which === 'its watch') watch.session.dispose();
      else watch.client.dispose();
    });
    await until('its first events are there', () => calls > 0);
    const { length } = watch.got;
    await new Promise((resolve) => setTimeout(resolve, 200));
    expect(calls).toBe(1);
    expect(watch.got.length).toBe(length);
    expect(length).toBeLessThan(KEYS);
  });
});

/**
 * etcd 3.4 sends the events of a log, which have their previous values, in a time that grows with the square of their number:
 * 30,000 of them after 47 s, to etcdctl as well. So only its key tree is looked at.
 */
const hasLog = (version: string) => !version.startsWith('3.4.');

/** The log of a watch of everything, from now on. */
async function logOf(client: EtcdClient) {
  const source = sessionSource(client, silentLog);
  const from = await source.beginning({ key: text('\0'), rangeEnd: text('\0') }, null);
  const watch = store.add(
    new LoggedWatch({ id: 'w', range: { kind: 'all' }, from, open: source.open, changed: () => undefined }),
  );
  await watch.taken;
  return watch.log;
}

describe.each(etcdFolders())(`${KEYS} keys of etcd $version`, ({ folder, version }) => {
  let cluster: TestCluster;
  beforeAll(async () => {
    cluster = await startCluster({ folder, size: 1, flags: ['--max-txn-ops=10000'] });
    const client = new EtcdClient({ endpoints: cluster.endpoints, log: silentLog });
    for (let from = 0; from < KEYS; from += 5000) {
      const puts = Array.from({ length: 5000 }, (_, at) =>
        putOperation({ key: keyOf(from + at), value: text('v') }),
      );
      await txn(client, { success: puts });
    }
    client.dispose();
  }, 120_000);
  afterAll(() => cluster.dispose());

  it('are deleted at once, and the key tree and the watch log follow', { timeout: 300_000 }, async () => {
    const client = clientOf(cluster.endpoints);
    const keyspace = store.add(new Keyspace(etcdSource(client, silentLog), silentLog));
    await until('the keys are listed', () => keyspace.status.value.phase.kind === 'live');
    expect(keyspace.keys.index.size).toBe(KEYS);
    const log = hasLog(version) ? await logOf(client) : null;
    const isSeen = (events: number, keys: number) => () =>
      (log?.received ?? events) === events && keyspace.keys.index.size === keys;
    const range = { key: text('large/'), rangeEnd: text('large0') };
    // On a busy machine etcd reports a timeout, and still deletes the keys.
    await deleteRange(client, range, { deadlineMs: 30_000 }).catch(() => undefined);
    // A busy etcd can be silent for so long that the watches start again, and then it reads all deletions from its database.
    await until('the deletions are seen', isSeen(KEYS, 0), { everyMs: 100, deadlineMs: 180_000 });
    await put(client, { key: text('after') });
    await until('all is seen', isSeen(KEYS + 1, 1), { everyMs: 100 });
    expect(Buffer.from(keyspace.keys.index.at(0)).toString()).toBe('after');
    if (log) {
      const last = log.entry(log.end - 2);
      expect(log.end - log.first).toBe(Math.min(KEYS + 1, 100_000));
      expect(last?.chunk.key(last.index).toString()).toBe(all.at(-1));
    }
    expect(keyspace.status.value.relisted).toBeNull();
  });
});
