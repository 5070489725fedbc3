import { afterAll, beforeAll, describe, expect, it, type TestContext, vi } from 'vitest';
import { pause } from '../../../src-main/base/live';
import { silentLog } from '../../../src-main/base/log';
import { compact, put, range } from '../../../src-main/etcd/calls/kv';
import { grantLease, keepAliveOnce } from '../../../src-main/etcd/calls/lease';
import { oldestRevision } from '../../../src-main/etcd/watch/oldest-revision';
import { WatchSession } from '../../../src-main/etcd/watch/watch';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { openCredentials } from '../../../src-main/etcd/client/credentials';
import { Keyspace } from '../../../src-main/keys/keyspace';
import { etcdSource } from '../../../src-main/keys/source/etcd-source';
import { MemberObserver } from '../../../src-main/members/observer';
import { startCluster, type TestCluster } from '../../support/etcd/etcd';
import { TcpProxy } from '../../support/tcp-proxy';
import { until } from '../../support/until';

const text = (value: string) => new TextEncoder().encode(value);
/** As connections to clusters elsewhere have them. */
const credentials = () => openCredentials({ user: null, tls: null, roundTripMs: 2000 });
const WITHIN = { deadlineMs: 60_000 };

describe.each([
  ['a round trip of 500 ms', { delayMs: 250, bytesPerSecond: 1_000_000 }],
  ['a round trip of 2 s and 10 kB a second', { delayMs: 1000, bytesPerSecond: 10_000 }],
])('over a link with %s', { timeout: 120_000 }, (_, slowness) => {
  let cluster: TestCluster;
  let proxy: TcpProxy;
  let client: EtcdClient;

  beforeAll(async () => {
    cluster = await startCluster({ size: 1 });
    proxy = await TcpProxy.open(cluster.nodes[0]?.clientPort ?? 0);
    proxy.slow(slowness);
    client = new EtcdClient({ endpoints: [proxy.url], credentials: credentials(), log: silentLog });
  });
  afterAll(async () => {
    client.dispose();
    await proxy.dispose();
    await cluster.dispose();
  });

  it('the first put works', async () => {
    await put(client, { key: text('/slow/one'), value: text('1') });
  });

  it('keys are listed, and follow what is put', async () => {
    const keyspace = new Keyspace(etcdSource(client, silentLog), silentLog);
    try {
      await until('the keys are live', () => keyspace.status.value.phase.kind === 'live', WITHIN);
      await put(client, { key: text('/slow/two'), value: text('2') });
      await until('the second key is listed', () => keyspace.status.value.keys === 2, WITHIN);
      expect(keyspace.status.value.phase.kind).toBe('live');
    } finally {
      keyspace.dispose();
    }
  });

  it('a watch stays with its member while nothing happens, and gets what does', async () => {
    const states: string[] = [];
    const revisions: bigint[] = [];
    const watch = new WatchSession(
      client,
      { key: text('/slow/three') },
      {
        events: (events) => revisions.push(...events.map(({ kv }) => kv?.version ?? 0n)),
        gap: () => undefined,
        uncertain: () => undefined,
        wentBack: () => undefined,
      },
      silentLog,
    );
    watch.state.onChange(() => states.push(watch.state.value.kind));
    try {
      await until('the watch is open', () => watch.state.value.kind === 'open', WITHIN);
      await new Promise((resolve) => setTimeout(resolve, 8000));
      await put(client, { key: text('/slow/three'), value: text('3') });
      await until('the event has come', () => revisions.length === 1, WITHIN);
      expect(states).toEqual(['open']);
    } finally {
      watch.dispose();
    }
  });

  it('the oldest revision is named', async () => {
    const key = text('/slow/four');
    const revision = (await put(client, { key })).header?.revision ?? 0n;
    await compact(client, { revision });
    expect(await oldestRevision(client, { key, revision: 1n }, silentLog)).toBe(revision);
  });

  it('the member is shown as one that answers', async () => {
    const observer = new MemberObserver({
      intervalMs: () => 1000,
      log: silentLog,
      credentials: credentials(),
    });
    observer.setEndpoints([{ url: proxy.url, name: 'slow', running: true }]);
    try {
      await until('the member has answered', () => observer.state.value.rows[0]?.status !== null, WITHIN);
      await new Promise((resolve) => setTimeout(resolve, 3000));
      expect(observer.state.value.rows[0]).toMatchObject({ failure: null });
    } finally {
      observer.dispose();
    }
  });
});

it('a link that gets slow stays usable, and keeps its lease', async () => {
  const cluster = await startCluster({ size: 1 });
  const proxy = await TcpProxy.open(cluster.nodes[0]?.clientPort ?? 0);
  const client = new EtcdClient({ endpoints: [proxy.url], credentials: credentials(), log: silentLog });
  const observer = new MemberObserver({
    intervalMs: () => 1000,
    log: silentLog,
    credentials: credentials(),
  });
  try {
    observer.setEndpoints([{ url: proxy.url, name: 'slow', running: true }]);
    const lease = await grantLease(client, { ttl: 20, id: 0n });
    const row = () => observer.state.value.rows[0];
    await until('the member answers fast', () => (row()?.roundTripMs ?? Infinity) < 20);
    proxy.slow({ delayMs: 600, bytesPerSecond: 1_000_000 });
    await until(
      'the member answers slowly',
      () => row()?.failure === null && (row()?.roundTripMs ?? 0) > 1000,
    );
    await until('the lease is renewed', async () => (await keepAliveOnce(client, lease.id)) === 20);
    await put(client, { key: text('/slow/four'), value: text('4') });
  } finally {
    observer.dispose();
    client.dispose();
    await proxy.dispose();
    await cluster.dispose();
  }
});

it('a member whose answer is still arriving does not count as hung, though probes wait behind it', async () => {
  const cluster = await startCluster({ size: 1 });
  const proxy = await TcpProxy.open(cluster.node('n1').clientPort);
  const client = new EtcdClient({ endpoints: [proxy.url], log: silentLog });
  try {
    await put(client, { key: text('large'), value: new Uint8Array(30_000) });
    proxy.slow({ delayMs: 25, bytesPerSecond: 10_000 });
    const states: string[] = [];
    client.health.onChange(() => states.push(...client.health.value.map(({ state }) => state)));
    const replaced = await put(client, { key: text('large'), prevKv: true }, WITHIN);
    expect(replaced.prevKv?.value).toHaveLength(30_000);
    expect(states).not.toContain('fails');
  } finally {
    client.dispose();
    await proxy.dispose();
    await cluster.dispose();
  }
});

describe.concurrent('the only endpoint of a connection', () => {
  async function behindProxy({ onTestFinished }: TestContext) {
    const cluster = await startCluster({ size: 1 });
    const proxy = await TcpProxy.open(cluster.node('n1').clientPort);
    onTestFinished(() => proxy.dispose().then(() => cluster.dispose()));
    return proxy;
  }

  it('does not count as hung between the packets of an SSH tunnel', async (test) => {
    const proxy = await behindProxy(test);
    const client = new EtcdClient({ endpoints: [proxy.url], credentials: credentials(), log: silentLog });
    test.onTestFinished(() => client.dispose());
    await put(client, { key: text('large'), value: new Uint8Array(60_000) });
    proxy.slow({ delayMs: 0, bytesPerSecond: 10_000, packetBytes: 32_768 });
    // In a tunnel, another connection would wait behind the same packets.
    proxy.refuseNew();
    const states: string[] = [];
    client.health.onChange(() => states.push(...client.health.value.map(({ state }) => state)));
    const { kvs } = await range(client, { key: text('large') });
    expect(kvs[0]?.value).toHaveLength(60_000);
    expect(states).not.toContain('fails');
  });

  it('does not fail because a call that may not wait is late behind a long answer', async (test) => {
    const proxy = await behindProxy(test);
    const client = new EtcdClient({ endpoints: [proxy.url], credentials: credentials(), log: silentLog });
    test.onTestFinished(() => client.dispose());
    await put(client, { key: text('large'), value: new Uint8Array(60_000) });
    proxy.slow({ delayMs: 0, bytesPerSecond: 10_000 });
    const reading = range(client, { key: text('large') });
    await pause(500);
    await expect(range(client, { key: text('small') }, { deadlineMs: 1000 })).rejects.toMatchObject({
      code: 'DEADLINE_EXCEEDED',
    });
    expect(client.health.value).toMatchObject([{ state: 'answers' }]);
    await reading;
  });

  it('is shown as up while its status waits behind other data, and as down once that stops', async (test) => {
    const proxy = await behindProxy(test);
    const shared = credentials();
    const observer = new MemberObserver({ intervalMs: () => 1000, log: silentLog, credentials: shared });
    test.onTestFinished(() => observer.dispose());
    observer.setEndpoints([{ url: proxy.url, name: 'slow', running: true }]);
    const row = () => observer.state.value.rows[0];
    await until('it has answered', () => row()?.status);
    proxy.hold();
    for (let turn = 0; turn < 35; turn++) {
      shared.traffic?.moved(proxy.url);
      await pause(200);
      expect(row()?.failure).toBeNull();
    }
    await until('it is down', () => row()?.failure);
  });
});

describe.concurrent('a long value', () => {
  const key = text('large');
  async function over(use: (client: EtcdClient, proxy: TcpProxy) => Promise<void>): Promise<void> {
    const cluster = await startCluster({ size: 1 });
    const proxy = await TcpProxy.open(cluster.nodes[0]?.clientPort ?? 0);
    const client = new EtcdClient({ endpoints: [proxy.url], log: silentLog });
    try {
      await put(client, { key, value: new Uint8Array(60_000) });
      await use(client, proxy);
    } finally {
      client.dispose();
      await proxy.dispose();
      await cluster.dispose();
    }
  }

  // In these three the value takes 17 s or more. gRPC sends its ping after 10, and waits 5 for the answer.
  it('is read over a narrow link', () =>
    over(async (client, proxy) => {
      proxy.slow({ delayMs: 0, bytesPerSecond: 3500 });
      const { kvs } = await range(client, { key }, { deadlineMs: 28_000 });
      expect(kvs[0]?.value.length).toBe(60_000);
    }));

  it('does not make its endpoint fail, however long probes wait behind it', () =>
    over(async (client, proxy) => {
      proxy.slow({ delayMs: 0, bytesPerSecond: 2800 });
      const states: string[] = [];
      client.health.onChange(() => states.push(...client.health.value.map(({ state }) => state)));
      await range(client, { key });
      expect(states).not.toContain('fails');
    }));

  it('is written over a narrow link', () =>
    over(async (client, proxy) => {
      proxy.slow({ delayMs: 20, bytesPerSecond: 11_000 });
      const { header } = await put(client, { key, value: new Uint8Array(187_000) });
      expect(header?.revision).toBe(3n);
    }));

  it('lets a small write wait behind it', () =>
    over(async (client, proxy) => {
      proxy.slow({ delayMs: 20, bytesPerSecond: 9000 });
      const writing = put(client, { key, value: new Uint8Array(64_000) });
      await pause(300);
      await Promise.all([put(client, { key: text('small') }), writing]);
      expect((await range(client, { key: text('small') })).count).toBe(1n);
    }));

  it('lets the renewal of a lease wait behind it', () =>
    over(async (client, proxy) => {
      const { id } = await grantLease(client, { ttl: 60, id: 0n });
      proxy.slow({ delayMs: 0, bytesPerSecond: 7000 });
      const reading = range(client, { key });
      await pause(300);
      expect((await Promise.all([keepAliveOnce(client, id), reading]))[0]).toBe(60);
    }));

  it('is not waited for until its deadline when the member hangs', () =>
    over(async (client, proxy) => {
      proxy.hold();
      // Its deadline is after 105 s, which is later than the end of this test.
      await expect(put(client, { key, value: new Uint8Array(1_000_000) })).rejects.toMatchObject({
        code: 'OUTCOME_UNKNOWN',
      });
    }));
});

it(
  'a link that has turned narrow is not taken for dead while the rest of a cancelled answer arrives',
  { timeout: 120_000 },
  async ({ onTestFinished }) => {
    const cluster = await startCluster({ size: 1 });
    const proxy = await TcpProxy.open(cluster.node('n1').clientPort);
    const client = new EtcdClient({ endpoints: [proxy.url], credentials: credentials(), log: silentLog });
    onTestFinished(async () => {
      client.dispose();
      await proxy.dispose();
      await cluster.dispose();
    });
    const key = text('/large');
    await put(client, { key, value: new Uint8Array(600_000) });
    // This widens the window, so that the whole next answer is sent at once.
    for (let read = 0; read < 5; read++) await range(client, { key });
    const lost = vi.fn();
    (await client.pick()).channel.onLost(lost);
    proxy.slow({ delayMs: 50, bytesPerSecond: 40_000 });
    await expect(range(client, { key }, { signal: AbortSignal.timeout(1000) })).rejects.toMatchObject({
      code: 'CANCELLED',
    });
    await put(client, { key: text('/small') });
    expect(lost).not.toHaveBeenCalled();
  },
);
