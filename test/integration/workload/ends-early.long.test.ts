import { MessageChannel } from 'node:worker_threads';
import { expect, it, vi } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { Launcher } from '../../../src-main/base/programs/launcher';
import { Maintenance } from '../../../src-main/etcd/gen/maintenance_pb';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { findPorts } from '../../../src-main/local/process/ports';
import { serveLoad } from '../../../src-main/workload/load';
import { writeBudgetAt } from '../../../src-main/workload/write-budget';
import { DEFAULT_QUOTA } from '../../../src-shared/contract/members';
import { withServices } from '../../support/drills';
import { etcdFolders, planCluster, startCluster } from '../../support/etcd/etcd';
import { encoded, type Lie, LyingServer } from '../../support/etcd/lying-server';
import { allNodes, nodeOf, plan as clusterPlan } from '../../support/local-clusters';
import { until } from '../../support/until';
import { usualSettings } from '../../support/connection-draft';

const plan = {
  perSecond: 50,
  readPercent: 0,
  keys: 1,
  valueBytes: 64,
  clients: 1,
  minutes: 5,
  seed: 1,
  endpoints: null,
};
const tls = { ca: null, certificate: null, key: null, serverName: null, skipVerify: false };
const draft = {
  ...usualSettings,
  name: 'prod',
  colour: 'teal',
  user: null,
  password: null,
  tls,
  roundTripMs: 0,
} as const;

const newest = etcdFolders().slice(-1);

it.for(newest)(
  'a workload goes on when its connection gains an endpoint, and ends when all are replaced',
  async (etcd, { onTestFinished }) => {
    const [first, second] = await Promise.all([startCluster({ size: 2 }), startCluster({ size: 1 })]);
    for (const cluster of [first, second]) onTestFinished(() => cluster.dispose());
    await withServices(etcd, async ({ remotes, workloads }) => {
      const id = await remotes.save(null, { ...draft, endpoints: first.endpoints.slice(0, 1) });
      const workload = workloads.get({ kind: 'remote', id });
      const run = () => workload.state.value.run;
      await workload.start(plan);

      await remotes.save(id, { ...draft, endpoints: [...first.endpoints] });
      await until('it goes on', () => (run()?.figures?.acknowledged ?? 0) > 50);

      await remotes.save(id, { ...draft, endpoints: [...second.endpoints] });
      await until('it has ended', () => run()?.phase.kind === 'ended');
      expect(run()?.phase).toMatchObject({
        why: { kind: 'redirected' },
        check: { missing: 0 },
        removed: false,
      });
    });
  },
);

it.for(newest)(
  'a workload ends when its connection loses one of its endpoints',
  async (etcd, { onTestFinished }) => {
    const cluster = await startCluster({ size: 2 });
    onTestFinished(() => cluster.dispose());
    await withServices(etcd, async ({ remotes, workloads }) => {
      const id = await remotes.save(null, { ...draft, endpoints: [...cluster.endpoints] });
      const workload = workloads.get({ kind: 'remote', id });
      const phase = () => workload.state.value.run?.phase;
      await workload.start(plan);

      await remotes.save(id, { ...draft, endpoints: cluster.endpoints.slice(1) });
      await until('it has ended', () => phase()?.kind === 'ended');
      expect(phase()).toMatchObject({ why: { kind: 'redirected' }, removed: true });
    });
  },
);

it.for(newest)(
  'a workload ends when the computer sleeps, and reports no outage',
  async (etcd, { onTestFinished }) => {
    // In this thread, whose clock the test can move.
    const thread = vi.spyOn(Launcher.prototype, 'thread').mockImplementation(() => {
      const { port1, port2 } = new MessageChannel();
      serveLoad(port1);
      return Object.assign(port2, { terminate: () => port2.close() });
    });
    onTestFinished(() => thread.mockRestore());
    const cluster = await startCluster({ size: 1 });
    onTestFinished(() => cluster.dispose());
    await withServices(etcd, async ({ remotes, workloads }) => {
      const id = await remotes.save(null, { ...draft, endpoints: [...cluster.endpoints] });
      const workload = workloads.get({ kind: 'remote', id });
      const run = () => workload.state.value.run;
      await workload.start(plan);
      await until('it writes', () => (run()?.figures?.acknowledged ?? 0) > 0);

      const now = performance.now.bind(performance);
      const clock = vi.spyOn(performance, 'now').mockImplementation(() => now() + 60_000);
      onTestFinished(() => clock.mockRestore());
      await until('it has ended', () => run()?.phase.kind === 'ended');
      expect(run()?.phase).toMatchObject({ why: { kind: 'slept' }, check: { missing: 0 } });
      // 3,000 operations were due meanwhile. Only those under way may fail.
      expect(run()?.figures?.failed).toBeLessThan(100);
      expect(run()?.figures?.elapsedMs).toBeLessThan(60_000);
    });
  },
);

it.for(newest)(
  'a workload that was confirmed for another cluster does not start',
  async (etcd, { onTestFinished }) => {
    const cluster = await startCluster({ size: 1 });
    onTestFinished(() => cluster.dispose());
    await withServices(etcd, async ({ remotes, workloads }) => {
      const id = await remotes.save(null, { ...draft, endpoints: [...cluster.endpoints] });
      const workload = workloads.get({ kind: 'remote', id });
      await expect(workload.start(plan, { clusterId: 1n })).rejects.toMatchObject({ code: 'OTHER_CLUSTER' });
    });
  },
);

it.for(newest)('a workload ends when most nodes of a local cluster have moved', async (etcd) => {
  await withServices(etcd, async ({ clusters, workloads }) => {
    const id = await clusters.create(clusterPlan(3));
    await allNodes(clusters, id, 'up');
    const workload = workloads.get({ kind: 'local', cluster: id });
    const phase = () => workload.state.value.run?.phase;
    await workload.start(plan);
    const port = await findPorts(nodeOf(clusters, id, 'n3').peerPort + 1, { count: 4, reserved: new Map() });
    await clusters.moveNode(id, 'n1', port);
    await until('the members know it', () => nodeOf(clusters, id, 'n1').movedFrom === undefined);
    expect(phase()?.kind).toBe('running');
    await clusters.moveNode(id, 'n2', port + 2);
    await until('it has ended', () => phase()?.kind === 'ended');
    expect(phase()).toMatchObject({ why: { kind: 'redirected' } });
  });
});

it.for(newest)('a workload ignores another etcd at the port of a node that is down', async (etcd) => {
  await withServices(etcd, async ({ clusters, workloads }) => {
    const id = await clusters.create(clusterPlan(3));
    await allNodes(clusters, id, 'up');
    const workload = workloads.get({ kind: 'local', cluster: id });
    const run = () => workload.state.value.run;
    async function goesOn(): Promise<void> {
      // It asks each endpoint once a second.
      const goal = (run()?.figures?.acknowledged ?? 0) + 2 * plan.perSecond;
      await until(
        'it goes on, or ends',
        () => (run()?.figures?.acknowledged ?? 0) > goal || run()?.phase.kind !== 'running',
      );
      await workload.stop();
      expect(run()?.phase).toMatchObject({ why: { kind: 'stopped' }, check: { missing: 0 } });
    }

    await workload.start(plan);
    const { clientUrl } = nodeOf(clusters, id, 'n1');
    await clusters.stopNode(id, 'n1');
    const flags = [`--listen-client-urls=${clientUrl}`, `--advertise-client-urls=${clientUrl}`];
    const other = await planCluster({ size: 1, flags });
    try {
      other.node('n1').start();
      await until('the other etcd answers', () =>
        fetch(`${clientUrl}/health`).then(
          ({ ok }) => ok,
          () => false,
        ),
      );
      await goesOn();
      await workload.start(plan);
      await goesOn();
    } finally {
      await other.dispose();
    }
  });
});

it('the check for free space retries, skips a hung member, and gives null when no member reports', async ({
  onTestFinished,
}) => {
  const { status } = Maintenance.method;
  let asked = 0;
  const second: Lie = (reply) => {
    if (++asked === 2) reply.send(encoded(status.output, { dbSize: 1000n, dbSizeQuota: 5000n }));
    reply.end();
  };
  const servers = await Promise.all(
    [second, () => undefined].map((lie) => LyingServer.start([[status, lie]])),
  );
  for (const server of servers) onTestFinished(() => server.stop());
  const endpoints = servers.map(({ endpoint }) => endpoint);
  const client = new EtcdClient({ endpoints, log: silentLog });
  onTestFinished(() => client.dispose());
  const calls = vi.spyOn(client, 'callAt');
  const { signal } = new AbortController();

  expect(await writeBudgetAt(client, endpoints, DEFAULT_QUOTA, signal)).toBe(1000);
  await expect(calls.mock.results[1]?.value).rejects.toMatchObject({ code: 'CANCELLED' });
  expect(await writeBudgetAt(client, endpoints.slice(0, 1), DEFAULT_QUOTA, signal)).toBeNull();
});
