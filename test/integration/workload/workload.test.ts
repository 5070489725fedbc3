import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import { prefixEnd } from '../../../src-shared/bytes';
import { defaultTuning } from '../../../src-shared/contract/local';
import { DEFAULT_QUOTA } from '../../../src-shared/contract/members';
import type { WorkloadPlan, WorkloadRun } from '../../../src-shared/contract/workload';
import { WORKLOAD_PREFIX } from '../../../src-shared/contract/workload';
import { compareMinors } from '../../../src-shared/etcd/versions';
import { DisposableStore } from '../../../src-main/base/lifecycle';
import { silentLog } from '../../../src-main/base/log';
import { Launcher } from '../../../src-main/base/programs/launcher';
import { RemoteConnections } from '../../../src-main/connections/remotes';
import { compact, getKey, put, range } from '../../../src-main/etcd/calls/kv';
import { KV } from '../../../src-main/etcd/gen/kv_pb';
import { leaseTimeToLive, listLeases } from '../../../src-main/etcd/calls/lease';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { openCredentials } from '../../../src-main/etcd/client/credentials';
import type { HistoryEnd, HistoryHead, HistoryLine } from '../../../src-main/workload/history';
import { Timeline } from '../../../src-main/timeline/timeline';
import { Workload, type WorkloadNeeds } from '../../../src-main/workload/workload';
import { withServices } from '../../support/drills';
import { endpointStatus } from '../../support/etcd/endpoint-status';
import { etcdFolders, isLast, startCluster, type TestCluster } from '../../support/etcd/etcd';
import { enableAuth, startTlsCluster } from '../../support/etcd/secured';
import { usualSettings } from '../../support/connection-draft';
import { launcher } from '../../support/launcher';
import { leader, plan as clusterPlan } from '../../support/local-clusters';
import { TcpProxy } from '../../support/tcp-proxy';
import { until } from '../../support/until';

let store = new DisposableStore();
afterEach(async () => {
  await store.dispose();
  store = new DisposableStore();
});

const plan: WorkloadPlan = {
  perSecond: 200,
  readPercent: 50,
  keys: 20,
  valueBytes: 64,
  clients: 9,
  minutes: 5,
  seed: 42,
  endpoints: null,
};

async function workloadOn({ endpoints }: TestCluster, { readOnly = false, helpers = launcher } = {}) {
  const credentials = openCredentials({ user: null, tls: null, isReadOnly: () => readOnly });
  const client = store.add(new EtcdClient({ endpoints, credentials, log: silentLog }));
  const target = () => Promise.resolve({ endpoints, user: null, tls: null });
  return workloadWith({ client: () => client, target, launcher: helpers });
}

async function workloadWith(needs: Pick<WorkloadNeeds, 'client' | 'target' | 'launcher'>) {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-test-workload-'));
  store.defer(() => rm(folder, { recursive: true }));
  const client = needs.client();
  const workload = store.add(
    new Workload({
      ...needs,
      isLocal: false,
      quota: () => DEFAULT_QUOTA,
      timeline: new Timeline(),
      folder,
      log: silentLog,
    }),
  );
  const figures = () => workload.state.value.run?.figures ?? null;
  const acknowledged = (count: number) =>
    until(`${count} are acknowledged`, () => (figures()?.acknowledged ?? 0) >= count && figures());
  const keysLeft = async () => {
    const key = Buffer.from(WORKLOAD_PREFIX);
    const { count } = await range(client, { key, rangeEnd: prefixEnd(key), countOnly: true });
    return Number(count);
  };
  const ended = () =>
    until('it has ended', () => {
      const phase = workload.state.value.run?.phase;
      return phase?.kind === 'ended' && phase;
    });
  return { client, workload, figures, acknowledged, ended, keysLeft };
}

async function historyOf(run: WorkloadRun | null) {
  const lines = (await readFile(run?.history ?? '', 'utf8')).trimEnd().split('\n');
  const parsed = lines.map((line): unknown => JSON.parse(line));
  return {
    head: parsed[0] as HistoryHead,
    lines: parsed.slice(1, -1) as HistoryLine[],
    end: parsed.at(-1) as HistoryEnd,
  };
}

describe.each(etcdFolders())('a workload on etcd $version', (etcd) => {
  const { folder } = etcd;

  it(
    'counts what fails when the leader is killed, and the cluster has all that was acknowledged',
    { tags: ['long'] },
    async () => {
      const cluster = store.add(await startCluster({ folder, size: 3 }));
      const { client, workload, figures, acknowledged, keysLeft } = await workloadOn(cluster);
      await workload.start(plan);
      await expect(workload.start(plan)).rejects.toMatchObject({ code: 'WORKLOAD_RUNNING' });
      await acknowledged(100);
      expect(await keysLeft()).toBeGreaterThan(0);

      const statuses = await endpointStatus(folder, cluster.endpoints);
      const leader = statuses.findIndex(({ Status: { header, leader } }) => header.member_id === leader);
      await cluster.nodes[leader]?.kill();
      await until('nothing is acknowledged', () => (figures()?.silentMs ?? 0) > 300);
      await until('the cluster has another leader', () => (figures()?.silentMs ?? 0) < 300);
      await acknowledged((figures()?.acknowledged ?? 0) + 100);
      await workload.stop();

      const { run } = workload.state.value;
      expect(run?.phase).toEqual({
        kind: 'ended',
        why: { kind: 'stopped' },
        check: { missing: 0, wrong: 0 },
        removed: true,
      });
      expect(await keysLeft()).toBe(0);
      const { head, lines, end } = await historyOf(run);
      expect(head).toMatchObject({ format: 1, id: run?.id, plan });
      expect(end).toEqual({ complete: true });
      const ok = lines.filter(({ outcome }) => outcome === 'ok');
      expect(ok).toHaveLength(run?.figures?.acknowledged ?? 0);
      expect(run?.figures?.failed).toBeGreaterThan(0);
      expect(run?.figures?.longestSilenceMs).toBeGreaterThan(300);
      // etcd still has each revision, although the keys are gone.
      for (const { key, value, revision } of ok.filter(({ operation }) => operation === 'put')) {
        const bytes = Buffer.from(head.prefix + key);
        const { kvs } = await range(client, { key: bytes, revision: BigInt(revision ?? 0) });
        expect(Buffer.from(kvs[0]?.value ?? []).toString()).toMatch(new RegExp(`^${value ?? ''} `));
      }
    },
  );

  if (!isLast(etcd)) return;

  it('goes as fast as each client can, until it is stopped', { tags: ['long'] }, async () => {
    const cluster = store.add(await startCluster({ folder, size: 1 }));
    const { workload, acknowledged, keysLeft } = await workloadOn(cluster);
    await workload.start({ ...plan, perSecond: null, clients: 4 });
    await acknowledged(500);
    await workload.stop();
    const { lines } = await historyOf(workload.state.value.run);
    for (const client of [0, 1, 2, 3]) {
      const own = lines.filter((line) => line.client === client);
      expect(own.every(({ sentAt }, index) => sentAt >= (own[index - 1]?.answeredAt ?? 0))).toBe(true);
    }
    expect(await keysLeft()).toBe(0);
  });

  it(
    'ends by itself when its lease is revoked, because nothing could be written',
    { tags: ['long'] },
    async () => {
      const cluster = store.add(await startCluster({ folder, size: 1 }));
      const { client, workload, acknowledged, ended } = await workloadOn(cluster);
      await workload.start({ ...plan, readPercent: 0, keys: 1 });
      await acknowledged(1);
      const key = Buffer.from(`${WORKLOAD_PREFIX}${workload.state.value.run?.id ?? ''}/k0`);
      const lease = (await getKey(client, key))?.lease;
      // Without the app, the keys would be gone after a minute.
      expect(await leaseTimeToLive(client, lease ?? 0n)).toMatchObject({ grantedTtl: 60 });
      await cluster.etcdctl(['lease', 'revoke', (lease ?? 0n).toString(16)]);
      expect(await ended()).toMatchObject({
        why: { kind: 'failed', failure: { code: 'LEASE_NOT_FOUND' } },
        removed: true,
      });
    },
  );

  it(
    'takes no read for a contradiction that found nothing because the lease was over',
    { tags: ['long'] },
    async () => {
      const cluster = store.add(await startCluster({ folder, size: 1 }));
      const { client, workload, acknowledged, ended } = await workloadOn(cluster);
      await workload.start({ ...plan, readPercent: 90, keys: 1, perSecond: 200 });
      await acknowledged(100);
      const key = Buffer.from(`${WORKLOAD_PREFIX}${workload.state.value.run?.id ?? ''}/k0`);
      const lease = (await getKey(client, key))?.lease ?? 0n;
      await cluster.etcdctl(['lease', 'revoke', lease.toString(16)]);
      expect(await ended()).toMatchObject({ check: { missing: null, wrong: 0 } });
    },
  );

  it('tells when acknowledged writes are gone, and blames nobody when the history is gone too', async () => {
    const cluster = store.add(await startCluster({ folder, size: 1 }));
    const { client, workload, acknowledged, ended } = await workloadOn(cluster);
    // The next write would bring the key back.
    await workload.start({ ...plan, readPercent: 0, keys: 1, perSecond: 1 });
    await acknowledged(1);
    const key = Buffer.from(WORKLOAD_PREFIX);
    const { header } = await client.call(KV.method.deleteRange, { key, rangeEnd: prefixEnd(key) });
    // Without its history, the key looks as if it had never been written.
    await compact(client, { revision: header?.revision ?? 0n });
    await workload.stop();
    expect(await ended()).toMatchObject({
      check: { missing: null, wrong: null, undecided: 'unknown-cause' },
    });
  });

  it('does not blame etcd when another client deletes its keys', async () => {
    const cluster = store.add(await startCluster({ folder, size: 1 }));
    const { client, workload, acknowledged, ended } = await workloadOn(cluster);
    // Among so many keys, later writes bring back next to none.
    await workload.start({ ...plan, readPercent: 0, keys: 10_000 });
    await acknowledged(20);
    const key = Buffer.from(WORKLOAD_PREFIX);
    await client.call(KV.method.deleteRange, { key, rangeEnd: prefixEnd(key) });
    await workload.stop();
    expect((await ended()).check).toEqual({ missing: null, wrong: null, undecided: 'other-clients' });
  });

  it('does not blame etcd when another client writes to its keys', async () => {
    const cluster = store.add(await startCluster({ folder, size: 1 }));
    const { client, workload, ended } = await workloadOn(cluster);
    await workload.start({ ...plan, readPercent: 100, keys: 1 });
    const { run } = workload.state.value;
    const key = Buffer.from(`${WORKLOAD_PREFIX}${run?.id ?? ''}/k0`);
    await put(client, { key, value: Buffer.from('mine, not yours') });
    await until('it has read that', async () =>
      (await readFile(run?.history ?? '', 'utf8').catch(() => '')).includes('mine'),
    );
    await workload.stop();
    expect((await ended()).check).toEqual({ missing: null, wrong: null, undecided: 'other-clients' });
  });

  it('is refused on a read-only connection, and for a member that it does not have', async () => {
    const cluster = store.add(await startCluster({ folder, size: 1 }));
    const { workload } = await workloadOn(cluster, { readOnly: true });
    await expect(workload.start(plan)).rejects.toMatchObject({ code: 'READ_ONLY' });
    await expect(workload.start({ ...plan, endpoints: ['http://other:1'] })).rejects.toMatchObject({
      code: 'NOT_FOUND',
    });
    expect(workload.state.value.run).toBeNull();
  });

  it('ends and leaves no lease when its thread fails', async () => {
    const cluster = store.add(await startCluster({ folder, size: 1 }));
    const { client, workload } = await workloadOn(cluster, { helpers: new Launcher(cluster.data) });
    await workload.start(plan);
    await workload.stop();
    const phase = { kind: 'ended', why: { kind: 'crashed' }, check: null, removed: true };
    expect(workload.state.value.run).toMatchObject({ phase });
    expect(await listLeases(client)).toEqual([]);
  });

  it('leaves no key when the app closes', async () => {
    const cluster = store.add(await startCluster({ folder, size: 1 }));
    const { workload, acknowledged, keysLeft } = await workloadOn(cluster);
    await workload.start(plan);
    await acknowledged(10);
    await workload.dispose();
    expect(await keysLeft()).toBe(0);
  });

  it('signs in as its connection does, and ends at once when that user may not write', async () => {
    const data = await mkdtemp(join(tmpdir(), 'quorate-test-secured-'));
    store.defer(() => rm(data, { recursive: true }));
    const { cluster, endpoint, ca, client } = await startTlsCluster(data);
    store.add(cluster);
    await enableAuth(cluster);
    const log = silentLog;
    const etcdctl = () => Promise.resolve(null);
    const remotes = store.add(
      new RemoteConnections({ dataFolder: data, secrets: null, intervalMs: () => 1000, etcdctl, log }),
    );
    const workloadOf = async (user: string, password: string) => {
      const tls = {
        ca,
        certificate: client.certificate,
        key: client.key,
        serverName: null,
        skipVerify: false,
      };
      const draft = { ...usualSettings, colour: 'teal' as const, endpoints: [endpoint], tls, roundTripMs: 0 };
      const id = await remotes.save(null, { ...draft, name: user, user, password });
      return workloadWith({
        client: () => remotes.client(id),
        target: () => remotes.spec(id),
        launcher,
      });
    };

    const allowed = await workloadOf('root', 'secret');
    await allowed.workload.start(plan);
    await allowed.acknowledged(20);
    await allowed.workload.stop();
    expect(await allowed.keysLeft()).toBe(0);

    const { workload, ended } = await workloadOf('alice', 'wonder land');
    await workload.start(plan);
    expect(await ended()).toMatchObject({ why: { kind: 'failed', failure: { code: 'PERMISSION_DENIED' } } });
  });
});

it(
  'a workload does not say that its keys are removed when the connection leads to another cluster by then',
  { tags: ['long'] },
  async () => {
    const [first, second] = await Promise.all([startCluster({ size: 1 }), startCluster({ size: 1 })]);
    for (const cluster of [first, second]) store.add(cluster);
    const { client, workload, acknowledged, ended } = await workloadOn(first);
    await workload.start(plan);
    await acknowledged(20);
    client.reconnect({ endpoints: second.endpoints });
    await workload.stop();
    expect(await ended()).toMatchObject({ removed: false });
  },
);

it('a workload reports a write that was acknowledged and never made', async () => {
  const cluster = store.add(await startCluster({ size: 1 }));
  const proxy = store.add(await TcpProxy.open(cluster.node('n1').clientPort));
  proxy.garble(new RegExp(`${WORKLOAD_PREFIX}[^/]+/k`));
  const client = store.add(new EtcdClient({ endpoints: cluster.endpoints, log: silentLog }));
  const target = () => Promise.resolve({ endpoints: [proxy.url], user: null, tls: null });
  const { workload, acknowledged, ended } = await workloadWith({
    client: () => client,
    target,
    launcher,
  });
  // Among so many keys, no later write brings it back.
  await workload.start({ ...plan, readPercent: 0, keys: 10_000, perSecond: 5 });
  await acknowledged(2);
  await workload.stop();
  expect((await ended()).check).toEqual({ missing: 1, wrong: 0 });
});

it(
  'over a link of 2 s and 10 kB/s, a small workload is checked, and a large one does not run',
  { tags: ['long'], timeout: 120_000 },
  async () => {
    const cluster = store.add(await startCluster({ size: 1 }));
    const proxy = store.add(await TcpProxy.open(cluster.node('n1').clientPort));
    proxy.slow({ delayMs: 1000, bytesPerSecond: 10_000 });
    const client = store.add(new EtcdClient({ endpoints: cluster.endpoints, log: silentLog }));
    const target = () =>
      Promise.resolve({ endpoints: [proxy.url], user: null, tls: null, roundTripMs: 2000 });
    const { workload, figures, ended } = await workloadWith({ client: () => client, target, launcher });
    await workload.start({ ...plan, perSecond: 2 });
    await until(
      'an operation has ended',
      () => (figures()?.acknowledged ?? 0) + (figures()?.failed ?? 0) > 0,
    );
    await workload.stop();
    expect(figures()).toMatchObject({ failed: 0 });
    expect(await ended()).toMatchObject({ check: { missing: 0, wrong: 0 } });

    await workload.start(plan);
    await until('the link is measured', figures, { deadlineMs: 60_000 });
    expect((await ended()).why).toEqual({ kind: 'narrow-link' });
    expect(figures()).toMatchObject({ acknowledged: 0, failed: 0 });
  },
);

it.for(etcdFolders().filter(({ version }) => compareMinors(version, '3.6') >= 0))(
  'a workload ends before it fills the quota that etcd $version tells',
  async ({ folder }) => {
    const cluster = store.add(
      await startCluster({ folder, size: 1, flags: ['--quota-backend-bytes=4000000'] }),
    );
    const { workload, figures, ended } = await workloadOn(cluster);
    await workload.start({ ...plan, perSecond: 5000, readPercent: 0, valueBytes: 100_000 });
    expect((await ended()).why).toEqual({ kind: 'size' });
    expect(figures()?.acknowledged).toBe(9);
    expect(await cluster.etcdctl(['alarm', 'list'])).toBe('');
  },
);

it.for(etcdFolders().slice(0, 1))(
  'a workload ends before it fills the quota of a local cluster of etcd $version',
  (etcd) =>
    withServices(etcd, async ({ clusters, workloads }) => {
      const id = await clusters.create(
        clusterPlan(1, { tuning: { ...defaultTuning, quotaBytes: 4_000_000 } }),
      );
      await leader(clusters, id);
      const workload = workloads.get({ kind: 'local', cluster: id });
      await workload.start({ ...plan, readPercent: 0, valueBytes: 100_000 });
      await expect.poll(() => workload.state.value.run?.phase.kind).toBe('ended');
      expect(workload.state.value.run).toMatchObject({
        phase: { why: { kind: 'size' } },
        figures: { acknowledged: 9 },
      });
    }),
);

it('later writes do not hide the loss of earlier ones', async () => {
  const cluster = store.add(await startCluster({ size: 1 }));
  const { workload, figures, ended } = await workloadOn(cluster);
  await workload.start({ ...plan, perSecond: 20, readPercent: 0, keys: 1 });
  await until('it has written', () => (figures()?.acknowledged ?? 0) > 0);
  await cluster.etcdctl(['del', '--prefix', '']);
  await until('it has written again', async () => (await cluster.etcdctl(['get', '--prefix', ''])) !== '');
  await workload.stop();
  expect((await ended()).check).toMatchObject({ missing: null, undecided: 'unknown-cause' });
});
