import { gzipSync } from 'node:zlib';
import { afterEach, describe, expect, it } from 'vitest';
import { type DescMethod, fromBinary } from '@bufbuild/protobuf';
import type { AnswerReason } from '../../../src-shared/contract/base/reasons';
import { silentLog } from '../../../src-main/base/log';
import { Cluster } from '../../../src-main/etcd/gen/cluster_pb';
import { KV, RangeResponseSchema } from '../../../src-main/etcd/gen/kv_pb';
import { Maintenance } from '../../../src-main/etcd/gen/maintenance_pb';
import { Lease } from '../../../src-main/etcd/gen/lease_pb';
import { Watch, WatchRequestSchema, WatchResponseSchema } from '../../../src-main/etcd/gen/watch_pb';
import { EtcdClient } from '../../../src-main/etcd/links/client';
import { put } from '../../../src-main/etcd/calls/kv';
import { grantLease } from '../../../src-main/etcd/calls/lease';
import { WatchSession, type WatchGap } from '../../../src-main/etcd/watch/watch';
import { LeaseBook } from '../../../src-main/leases/lease-book';
import { leaseSource } from '../../../src-main/leases/source';
import { MemberObserver } from '../../../src-main/members/observer';
import { Keyspace } from '../../../src-main/keys/keyspace';
import { etcdSource } from '../../../src-main/keys/source/etcd-source';
import { encoded, type Lie, LyingServer, type Reply } from '../../support/etcd/lying-server';
import { triesIn } from '../../support/tries';
import { until } from '../../support/until';

const text = (value: string) => new TextEncoder().encode(value);

describe('a server that lies', () => {
  const ends: (() => unknown)[] = [];
  afterEach(async () => {
    for (const end of ends.splice(0).reverse()) await end();
  });

  async function connect(...lies: (readonly [DescMethod, Lie])[]) {
    const server = await LyingServer.start(lies);
    ends.push(() => server.stop());
    const client = new EtcdClient({ endpoints: [server.endpoint], log: silentLog });
    ends.push(() => client.dispose());
    return { server, client };
  }

  async function keysFail(client: EtcdClient) {
    const keyspace = new Keyspace(etcdSource(client, silentLog), silentLog);
    ends.push(() => keyspace.dispose());
    const phase = () => keyspace.status.value.phase;
    await until('the keys have failed', () => phase().kind === 'failed', { deadlineMs: 15_000 });
    return phase();
  }

  const answering =
    (bytes: Uint8Array): Lie =>
    (reply) => {
      reply.send(bytes);
      reply.end();
    };

  it('with a number that never ends is said to send what cannot be read', async () => {
    const endless = Uint8Array.from([0x10, ...Array<number>(160).fill(0x80)]);
    const { server, client } = await connect([KV.method.range, answering(endless)]);
    expect(await keysFail(client)).toMatchObject({
      failure: {
        code: 'ANSWER_UNREADABLE',
        data: { endpoint: server.endpoint, action: 'Range', reason: { kind: 'number-too-long' } },
      },
    });
  });

  const { memberList } = Cluster.method;
  const nothing = encoded(memberList.output, {});
  it.each<[string, AnswerReason['kind'], Lie]>([
    ['that is compressed', 'packing', (reply) => reply.sendPacked(gzipSync(nothing), 'gzip')],
    ['that is compressed in an unknown way', 'packing', (reply) => reply.sendPacked(nothing, null)],
    ['of far more members than there can be', 'too-large', (reply) => reply.announce(2 * 2 ** 20)],
    ['with nothing in it', 'empty', (reply) => reply.end()],
  ])('with an answer %s is said to send what cannot be read', async (_name, kind, lie) => {
    const { server, client } = await connect([memberList, lie]);
    await expect(client.call(memberList, {})).rejects.toMatchObject({
      code: 'ANSWER_UNREADABLE',
      data: { endpoint: server.endpoint, action: 'MemberList', reason: { kind } },
    });
  });

  it('that breaks a write off leaves open whether it was done', async () => {
    const { client } = await connect([KV.method.put, (reply) => reply.reset()]);
    await expect(put(client, { key: text('k'), value: text('v') })).rejects.toMatchObject({
      code: 'OUTCOME_UNKNOWN',
    });
  });

  it('that has a write when the connection is changed leaves open whether it was done', async () => {
    const { server, client } = await connect([KV.method.put, () => undefined]);
    const write = put(client, { key: text('k'), value: text('v') });
    await until('it has the write', () => server.calls.has('Put'));
    client.reconnect({ endpoints: [server.endpoint] });
    await expect(write).rejects.toMatchObject({ code: 'OUTCOME_UNKNOWN' });
    expect(server.calls.get('Put')).toBe(1);
  });

  it('that grants a lease without an ID leaves open whether there is one', async () => {
    const { leaseGrant } = Lease.method;
    const { client } = await connect([leaseGrant, answering(encoded(leaseGrant.output, { TTL: 60n }))]);
    await expect(grantLease(client, { ttl: 60 })).rejects.toMatchObject({ code: 'OUTCOME_UNKNOWN' });
  });

  it('with keys out of order is said to, as far as they were read', async () => {
    const kvs = ['a', 'c', 'b'].map((key) => ({ key: text(key) }));
    const { server, client } = await connect([
      KV.method.range,
      answering(encoded(RangeResponseSchema, { header: { revision: 5n }, kvs, count: 3n })),
    ]);
    expect(await keysFail(client)).toMatchObject({
      failure: {
        code: 'ANSWER_UNREADABLE',
        data: { endpoint: server.endpoint, reason: { kind: 'order' } },
      },
    });
  });

  it('with more keys for ever is not believed', async () => {
    const more = encoded(RangeResponseSchema, { kvs: [{ key: text('a') }], more: true, count: 2n });
    const { server, client } = await connect([KV.method.range, answering(more)]);
    expect(await keysFail(client)).toMatchObject({ failure: { code: 'ANSWER_UNREADABLE' } });
    expect(server.calls.get('Range')).toBeLessThanOrEqual(2);
  });

  it('with an answer beyond the limit is said so, before it has sent it', async () => {
    const { server, client } = await connect([KV.method.range, (reply) => reply.announce(2 ** 30)]);
    expect(await keysFail(client)).toMatchObject({
      failure: {
        code: 'ANSWER_TOO_LARGE',
        data: { endpoint: server.endpoint, action: 'Range', limitMib: 256 },
      },
    });
  });

  it('with a million leases has 100,000 of them tracked, and all counted', async () => {
    const leases = Array.from({ length: 1_000_000 }, (_, at) => ({ ID: BigInt(at + 1) }));
    const { output } = Lease.method.leaseLeases;
    const { server, client } = await connect(
      [Lease.method.leaseLeases, answering(encoded(output, { leases }))],
      [
        Lease.method.leaseTimeToLive,
        answering(encoded(Lease.method.leaseTimeToLive.output, { TTL: 500n, grantedTTL: 600n })),
      ],
    );
    const book = new LeaseBook({ source: leaseSource(() => client), clock: () => performance.now() });
    ends.push(() => book.dispose());
    await until('the leases are listed', () => book.phase.value.kind === 'live');
    expect([book.status.count, book.leases.size]).toEqual([1_000_000, 100_000]);
    expect(server.calls.get('LeaseTimeToLive') ?? 0).toBeLessThan(100_000);
  });

  it('with an unreadable answer to a write leaves its outcome unknown', async () => {
    const { client } = await connect([KV.method.put, answering(Uint8Array.of(0x0a, 0x7f))]);
    await expect(put(client, { key: text('a'), value: text('b') })).rejects.toMatchObject({
      code: 'OUTCOME_UNKNOWN',
      data: { because: [{ code: 'ANSWER_UNREADABLE' }] },
    });
  });

  it.each([
    ['compacts whatever is asked for', (start: bigint) => start + 1n],
    ['cancels a watch with the revision that it began at', (start: bigint) => start],
  ])('that %s is asked less and less often', async (_, compactRevision) => {
    let start = 10n;
    const { server, client } = await connect([
      Watch.method.watch,
      (reply) => {
        start = compactRevision(start);
        const header = { revision: 100n };
        reply.send(encoded(WatchResponseSchema, { header, created: true }));
        reply.send(encoded(WatchResponseSchema, { header, canceled: true, compactRevision: start }));
      },
    ]);
    const gaps: WatchGap[] = [];
    const events = () => undefined;
    const watch = new WatchSession(
      client,
      { key: text('a'), startRevision: 10n },
      { events, gap: (gap) => gaps.push(gap), uncertain: () => undefined, wentBack: () => undefined },
      silentLog,
    );
    ends.push(() => watch.dispose());
    // 0, 50, 150, 350, 750 and 1,550 ms after the first, then once a second.
    expect(await triesIn(3000, () => server.calls.get('Watch'))).toBeLessThanOrEqual(8);
    for (const { lostFrom, lostTo } of gaps) expect(lostTo).toBeGreaterThanOrEqual(lostFrom);
  });

  it('that never has a leader keeps nobody waiting for a minute', { timeout: 20_000 }, async () => {
    const { client } = await connect([
      Maintenance.method.status,
      (reply) => reply.end({ code: 14, message: 'etcdserver: no leader' }),
    ]);
    expect(await keysFail(client)).toMatchObject({ failure: { code: 'NO_LEADER' } });
  });

  const watchOf = (
    client: EtcdClient,
    startRevision: bigint,
    gap: (gap: WatchGap) => void = () => undefined,
  ) => {
    const listener = {
      events: () => undefined,
      gap,
      uncertain: () => undefined,
      wentBack: () => undefined,
    };
    const watch = new WatchSession(client, { key: text('a'), startRevision }, listener, silentLog);
    ends.push(() => watch.dispose());
    return watch;
  };

  it('with a watch that brings nothing is not said to be live for long', async () => {
    const header = { revision: 100n, clusterId: 1n, memberId: 1n };
    let stream: Reply | null = null;
    const { client } = await connect(
      [
        Maintenance.method.status,
        answering(encoded(Maintenance.method.status.output, { header, leader: 1n })),
      ],
      [
        Watch.method.watch,
        (reply) => {
          stream = reply;
          reply.send(encoded(WatchResponseSchema, { header, created: true }));
        },
      ],
    );
    const watch = watchOf(client, 50n);
    await until('it says that it is behind', () => {
      const state = watch.state.value;
      return state.kind === 'open' && state.behind === 100n;
    });
    const send = (of: Reply | null) => of?.send(encoded(WatchResponseSchema, { header }));
    send(stream);
    await until('it is live', () => {
      const state = watch.state.value;
      return state.kind === 'open' && state.behind === null;
    });
  });

  it('with a revision too large to take as a whole is asked for it in parts', async () => {
    const asked: boolean[] = [];
    const { client } = await connect([
      Watch.method.watch,
      (reply, request) => {
        const { requestUnion } = fromBinary(WatchRequestSchema, request);
        if (requestUnion.case === 'createRequest') asked.push(requestUnion.value.fragment);
        if (asked.length === 1) reply.announce(260 * 2 ** 20);
      },
    ]);
    watchOf(client, 6n);
    await until('it is asked again', () => asked.length === 2);
    expect(asked).toEqual([false, true]);
  });

  it('that is a learner keeps nobody waiting', async () => {
    const refused: Lie = (reply) =>
      reply.end({ code: 14, message: 'etcdserver: rpc not supported for learner' });
    const { client, server } = await connect([KV.method.range, refused], [KV.method.put, refused]);
    expect(await keysFail(client)).toMatchObject({
      failure: { code: 'LEARNER', data: { endpoint: server.endpoint } },
    });
    await expect(put(client, { key: text('k'), value: text('v') })).rejects.toMatchObject({
      code: 'LEARNER',
    });
  });

  it('that sends every connection away is not dialled in a loop', async () => {
    const server = await LyingServer.start([], (session) => {
      setTimeout(() => {
        if (!session.destroyed) session.goaway(0, 0);
      }, 5);
    });
    ends.push(() => server.stop());
    const client = new EtcdClient({ endpoints: [server.endpoint], log: silentLog });
    ends.push(() => client.dispose());
    const keyspace = new Keyspace(etcdSource(client, silentLog), silentLog);
    ends.push(() => keyspace.dispose());
    // Dialled in a loop it would be about 300.
    expect(await triesIn(3000, () => server.connections)).toBeLessThan(25);
  });

  it('with endless texts and lists in its status has the windows told the beginning of each', async () => {
    const endless = 'é'.repeat(100_000);
    const header = { memberId: 1n, clusterId: 1n, revision: 5n };
    const errors = [endless, 'memberID:1 alarm:NOSPACE ', ...Array<string>(200).fill('e'.repeat(300))];
    const texts = { version: `3.6.${endless}`, storageVersion: endless, errors };
    const downgradeInfo = { enabled: true, targetVersion: endless };
    const { output } = Maintenance.method.status;
    const members = Array.from({ length: 50_000 }, (_, at) => ({
      ID: BigInt(at + 1),
      name: at === 0 ? endless : 'n'.repeat(at < 100 ? 500 : 1),
    }));
    const { server } = await connect(
      [
        Maintenance.method.status,
        answering(encoded(output, { header, leader: 1n, raftTerm: 2n, ...texts, downgradeInfo })),
      ],
      [Cluster.method.memberList, answering(encoded(Cluster.method.memberList.output, { members }))],
    );
    const observer = new MemberObserver({ intervalMs: () => 1000, log: silentLog });
    ends.push(() => observer.dispose());
    observer.setEndpoints([{ url: server.endpoint, name: 'n1', running: true }]);
    await until('it has its name', () => observer.state.value.leader?.name.startsWith('éé') === true);
    const { rows } = observer.state.value;
    expect(rows[0]?.name).toMatch(/^é+…$/);
    expect(rows[0]?.status?.version).toMatch(/^3\.6\.é+…$/);
    expect(rows[0]?.status?.errors).toContain('memberID:1 alarm:NOSPACE ');
    expect(rows[0]?.status?.errors.at(-1)).toBe('…');
    expect(JSON.stringify(observer.state.value).length).toBeLessThan(12_000);
  });

  it.each([
    ['too-many-fields', Array<string>(100_000).fill('')],
    ['too-large', ['x'.repeat(2 ** 20)]],
  ])('with a status that is too costly to poll is refused: %s', async (kind, errors) => {
    const { status } = Maintenance.method;
    const { client } = await connect([status, answering(encoded(status.output, { leader: 1n, errors }))]);
    await expect(client.call(status, {})).rejects.toMatchObject({
      code: 'ANSWER_UNREADABLE',
      data: { reason: { kind } },
    });
  });

  it('that cancels a watch with an endless reason has the beginning of it told', async () => {
    const { client } = await connect([
      Watch.method.watch,
      (reply) => {
        const cancelReason = 'x'.repeat(1_000_000);
        reply.send(encoded(WatchResponseSchema, { created: true, canceled: true, cancelReason }));
      },
    ]);
    const watch = watchOf(client, 6n);
    const failure = () => (watch.state.value.kind === 'connecting' ? watch.state.value.failure : null);
    await until('the watch has failed', () => failure() !== null);
    expect(failure()).toMatchObject({ code: 'ETCD_ERROR', data: { message: `${'x'.repeat(500)}…` } });
    expect(JSON.stringify(failure()).length).toBeLessThan(2000);
  });

  const max = 2n ** 63n - 1n;
  const response = (revision: bigint, ...revisions: readonly bigint[]) =>
    encoded(WatchResponseSchema, {
      header: { revision },
      events: revisions.map((modRevision) => ({ kv: { key: text('a'), modRevision } })),
    });

  it.each<readonly [string, ...Uint8Array[]]>([
    [
      'a compaction above all that it has',
      encoded(WatchResponseSchema, { canceled: true, compactRevision: max }),
    ],
    ['an event above all that it has', response(5n, 1000n)],
    ['events that go back', response(9n, 8n, 7n)],
    ['events that go back from one response to the next', response(1000n, 1000n), response(1000n, 7n)],
    ['an event below the first revision', response(5n, -1n)],
    ['a revision below zero', response(-1n)],
    ['being created again', encoded(WatchResponseSchema, { header: { revision: 5n }, created: true })],
  ])('whose watch tells of %s is said to send what cannot be read', async (...[, ...lies]) => {
    const header = { revision: 5n };
    const { client, server } = await connect([
      Watch.method.watch,
      (reply) => {
        reply.send(encoded(WatchResponseSchema, { header, created: true }));
        for (const lie of lies) if (typeof lie !== 'string') reply.send(lie);
      },
    ]);
    const gaps: WatchGap[] = [];
    const watch = watchOf(client, 6n, (gap) => gaps.push(gap));
    const failure = () => (watch.state.value.kind === 'connecting' ? watch.state.value.failure : null);
    await until('the watch has failed', () => failure() !== null);
    expect(failure()).toEqual({
      code: 'ANSWER_UNREADABLE',
      data: { endpoint: server.endpoint, action: 'Watch', reason: { kind: 'revision' } },
    });
    await new Promise((resolve) => setTimeout(resolve, 1000));
    expect(server.calls.get('Watch')).toBeLessThanOrEqual(7);
    expect(gaps).toEqual([]);
    expect(watch.revision).toBeLessThanOrEqual(1000n);
  });

  it('that compacts after each listing is listed less and less often', async () => {
    let revision = 5n;
    const { client, server } = await connect(
      [
        KV.method.range,
        (reply, request) => answering(encoded(RangeResponseSchema, { header: { revision } }))(reply, request),
      ],
      [
        Watch.method.watch,
        (reply) => {
          revision += 10n;
          const header = { revision };
          reply.send(encoded(WatchResponseSchema, { header, created: true }));
          reply.send(encoded(WatchResponseSchema, { canceled: true, compactRevision: revision }));
        },
      ],
    );
    const keyspace = new Keyspace(etcdSource(client, silentLog), silentLog);
    ends.push(() => keyspace.dispose());
    expect(await triesIn(3000, () => server.calls.get('Range'))).toBeLessThanOrEqual(20);
  });

  it('that ends each connection at once is not dialled all the time', async () => {
    const server = await LyingServer.start([], (session) => session.goaway());
    ends.push(() => server.stop());
    const observer = new MemberObserver({ intervalMs: () => 1000, log: silentLog });
    ends.push(() => observer.dispose());
    observer.setEndpoints([{ url: server.endpoint, running: true, name: 'n1' }]);
    // Twice at once, then after 50, 100, 200, 400 and 800 ms, then once a second.
    expect(await triesIn(3000, () => server.connections)).toBeLessThanOrEqual(12);
    observer.dispose();
    await new Promise((resolve) => setTimeout(resolve, 300));
    const after = server.connections;
    await new Promise((resolve) => setTimeout(resolve, 1000));
    expect(server.connections).toBe(after);
  });
});
