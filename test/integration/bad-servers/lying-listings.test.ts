import { afterEach, describe, expect, it } from 'vitest';
import { fromBinary } from '@bufbuild/protobuf';
import { silentLog } from '../../../src-main/base/log';
import { KV, RangeRequestSchema, RangeResponseSchema } from '../../../src-main/etcd/gen/kv_pb';
import { Maintenance } from '../../../src-main/etcd/gen/maintenance_pb';
import { Watch, WatchResponseSchema } from '../../../src-main/etcd/gen/watch_pb';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { Keyspace } from '../../../src-main/keys/keyspace';
import { countWhile } from '../../../src-main/keys/tree/outline/sums';
import { etcdSource } from '../../../src-main/keys/source/etcd-source';
import { encoded, type Lie, LyingServer } from '../../support/etcd/lying-server';
import { copyOf } from '../../support/keys/opened-changes';
import { connection, serveKeys } from '../../support/keys/served-keys';
import { until } from '../../support/until';

const text = (value: string) => new TextEncoder().encode(value);
const header = { memberId: 1n, clusterId: 1n, revision: 5n };

const MAX = 2 ** 30;
const keyOf = (n: number) => `k${String(n).padStart(12, '0')}`;
/** How many of those keys come before `key`. */
const rank = (key: Uint8Array) => countWhile(MAX, (n) => Buffer.compare(text(keyOf(n)), key) < 0);

/** A page of the keys from the one with that number on, by hand: a million of them take the encoder seconds. */
function page(from: number, limit: number, count: number, more = true): Uint8Array {
  const kvs = Array.from({ length: limit }, (_, at) => `\x12\x0f\n\r${keyOf(from + at)}`);
  const rest = encoded(RangeResponseSchema, { header, count: BigInt(count), more });
  return Buffer.concat([rest, Buffer.from(kvs.join(''), 'latin1')]);
}

describe('a server without an end of its keys', () => {
  const ends: (() => unknown)[] = [];
  afterEach(async () => {
    for (const end of ends.splice(0).reverse()) await end();
  });

  /** Each page has the next keys; `count` says how many are left after so many keys. */
  const endless = (count: (given: number) => number): Lie => {
    let given = 0;
    return (reply, request) => {
      const limit = Number(fromBinary(RangeRequestSchema, request).limit);
      reply.send(page(given, limit, count(given)));
      reply.end();
      given += limit;
    };
  };

  async function keysOf(range: Lie, watch: Lie = () => undefined) {
    const server = await LyingServer.start([
      [KV.method.range, range],
      [Watch.method.watch, watch],
    ]);
    ends.push(() => server.stop());
    const client = new EtcdClient({ endpoints: [server.endpoint], log: silentLog });
    ends.push(() => client.dispose());
    const keyspace = new Keyspace(etcdSource(client, silentLog), silentLog, 1);
    ends.push(() => keyspace.dispose());
    const phase = () => keyspace.status.value.phase;
    return { server, client, keyspace, phase };
  }

  /** Counts 2 keys when asked for a count. With values, each page is full and claims `count` keys. */
  const endlessValues = (count: bigint): Lie => {
    let given = 1_000_000;
    const next = () => ({ key: text(`k${given++}`), createRevision: 2n, modRevision: 2n, version: 1n });
    return (reply, request) => {
      const { limit, countOnly, keysOnly } = fromBinary(RangeRequestSchema, request);
      if (keysOnly) return;
      const kvs = Array.from({ length: Number(limit) }, next);
      reply.send(
        encoded(RangeResponseSchema, countOnly ? { header, count: 2n } : { header, kvs, more: true, count }),
      );
      reply.end();
    };
  };
  const miscounted = { code: 'ANSWER_UNREADABLE', data: { reason: { kind: 'count' } } };

  it('has no more keys copied, or checked for leases, than its folder has by its own count', async () => {
    const { server } = await keysOf(endlessValues(2n ** 52n));
    const served = serveKeys([server.endpoint]);
    ends.push(() => served.dispose());
    const { contents } = served.keys;
    const from = { connection, path: text('k') };
    expect(await contents.peekLeased(from)).toBeNull();
    await expect(contents.countLeased(from)).rejects.toMatchObject(miscounted);
    await expect(served.changes.start(copyOf('k', 'copy/', connection))).rejects.toMatchObject(miscounted);
    expect(server.calls.has('Txn')).toBe(false);
  });

  it('whose count grows with each page is asked for only a few', async () => {
    const { server, phase } = await keysOf(endless((given) => given + 1_000_000));
    await until('the keys have failed', () => phase().kind === 'failed');
    expect(phase()).toMatchObject({ failure: miscounted });
    expect(server.calls.get('Range')).toBeLessThanOrEqual(4);
  });

  it('whose last page comes before all that it has counted is not called live', async () => {
    const { phase } = await keysOf((reply, request) => {
      const isFirst = fromBinary(RangeRequestSchema, request).key.length === 1;
      reply.send(isFirst ? page(0, 1000, 5000) : encoded(RangeResponseSchema, { header }));
      reply.end();
    });
    await until('the listing has ended', () => phase().kind !== 'loading');
    expect(phase()).toMatchObject({
      failure: { code: 'ANSWER_UNREADABLE', data: { reason: { kind: 'count' } } },
    });
  });

  it('that falls silent after a page that cannot be read fails at once', async () => {
    const { phase } = await keysOf((reply, request) => {
      if (fromBinary(RangeRequestSchema, request).key.length > 1) return;
      reply.send(Buffer.concat([page(500, 500, 5000), page(0, 500, 5000)]));
      reply.end();
    });
    await until('the keys have failed', () => phase().kind === 'failed', { deadlineMs: 10_000 });
    expect(phase()).toMatchObject({
      failure: { code: 'ANSWER_UNREADABLE', data: { reason: { kind: 'order' } } },
    });
  });

  it('that tells a huge count has as many taken as there is room for, and the window is told', async () => {
    const { server, client, keyspace, phase } = await keysOf((reply, request) => {
      const { key, rangeEnd, limit } = fromBinary(RangeRequestSchema, request);
      const from = rank(key);
      const count = (rangeEnd[0] ? rank(rangeEnd) : MAX) - from;
      reply.send(page(from, Math.min(Number(limit), count), count, count > limit));
      reply.end();
    });
    await until('the keys have failed', () => phase().kind === 'failed');
    expect(phase()).toEqual({
      kind: 'failed',
      failure: { code: 'KEYS_TOO_LARGE', data: { limitMib: 1 } },
    });
    // Of 13 bytes each, and 8 that each costs besides.
    expect(keyspace.keys.index.size).toBe(Math.floor(2 ** 20 / 21));
    // Pages that were asked for ahead may still be on their way. The server gets them before a later call.
    await client.call(Maintenance.method.status, {});
    const { calls } = server;
    const asked = calls.get('Range');
    await new Promise((resolve) => setTimeout(resolve, 300));
    expect(calls.get('Range')).toBe(asked);
  });

  it('whose watch brings keys without an end has as many taken as there is room for', async () => {
    const { keyspace, phase } = await keysOf(
      (reply) => {
        reply.send(encoded(RangeResponseSchema, { header }));
        reply.end();
      },
      (reply) => {
        reply.send(encoded(WatchResponseSchema, { header, created: true }));
        let revision = header.revision;
        const more = setInterval(() => {
          revision++;
          const events = Array.from({ length: 100 }, (_, at) => ({
            kv: { key: text(`k${revision}-${at}`.padEnd(200)), modRevision: revision },
          }));
          reply.send(encoded(WatchResponseSchema, { header: { ...header, revision }, events }));
        }, 10);
        ends.push(() => clearInterval(more));
      },
    );
    await until('the keys have failed', () => phase().kind === 'failed');
    expect(phase()).toMatchObject({ failure: { code: 'KEYS_TOO_LARGE' } });
    const { size } = keyspace.keys.index;
    await new Promise((resolve) => setTimeout(resolve, 300));
    expect(keyspace.keys.index.size).toBe(size);
  });
});
