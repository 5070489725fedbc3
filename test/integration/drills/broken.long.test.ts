import { prefixEnd } from '@shared/bytes';
import type { DrillAction, DrillScript } from '@shared/contract/drill-script';
import { WORKLOAD_PREFIX } from '@shared/contract/workload';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { perform } from '../../../src-main/drills/actions';
import { Drill } from '../../../src-main/drills/drill';
import { DrillCluster, succeeds } from '../../../src-main/drills/drill-cluster';
import { deleteRange, put, range } from '../../../src-main/etcd/calls/kv';
import { revokeLease } from '../../../src-main/etcd/calls/lease';
import { KV } from '../../../src-main/etcd/gen/kv_pb';
import type { EngineServices } from '../../../src-main/services';
import { presentRevision } from '../../../src-main/members/alarm-steps';
import { Timeline } from '../../../src-main/timeline/timeline';
import { contradictionsIn } from '../../../src-main/workload/check';
import type { HistoryLine } from '../../../src-main/workload/history';
import { isLinearizable } from '../../../src-main/workload/search';
import { openWorkloads } from '../../../src-main/workload/workloads';
import { runDrill, scriptOf, withServices } from '../../support/drills';
import { etcdFolders } from '../../support/etcd/etcd';
import { allNodes, clusterOf, leader, nodeOf, plan } from '../../support/local-clusters';
import { until } from '../../support/until';

const doing = async (...actions: DrillAction[]) => ({
  ...(await scriptOf('kill-leader')),
  steps: [{ title: 'T', say: 'S', do: actions, repeat: 1, seconds: 0 }],
});

/** Starts a drill step by step, and acts as another client of its cluster before the first step. */
async function waitingDrill(services: EngineServices, script: DrillScript) {
  const drill = new Drill({ script, nodes: 3, etcdPath: null, isStepwise: true }, services);
  const deadline = { deadlineMs: 60_000 };
  await until('it waits', () => drill.state.value.phase.kind === 'waiting', deadline);
  const connection = { kind: 'local', cluster: drill.state.value.cluster?.id ?? '' } as const;
  const workload = services.workloads.get(connection);
  const step = () => {
    drill.next(drill.state.value.step);
    return drill.state.value.phase.kind === 'ended' && drill.state.value.phase;
  };
  return {
    drill,
    workload,
    client: services.connections.client(connection),
    prefix: `${WORKLOAD_PREFIX}${workload.state.value.run?.id ?? ''}/`,
    finish: () => until('the drill has ended', step, deadline),
  };
}

describe.each(etcdFolders().slice(-1))('on etcd $version', { timeout: 120_000 }, (etcd) => {
  it('both checkers refuse a serializable read from a member that is cut off', () =>
    withServices(etcd, async ({ clusters, connections }) => {
      const id = await clusters.create(plan(3));
      await allNodes(clusters, id, 'up');
      const leading = nodeOf(clusters, id, await leader(clusters, id));
      const [apart = leading] = clusterOf(clusters, id).nodes.filter(({ name }) => name !== leading.name);
      const client = connections.client({ kind: 'local', cluster: id });
      const key = Buffer.from('k');
      const lines: HistoryLine[] = [];
      const operate = async (endpoint: string, value: string | null) => {
        const sent = {
          client: 0,
          endpoint,
          key: 'k',
          sentAt: performance.now(),
          outcome: 'ok',
          failure: null,
        } as const;
        const answer = await (value === null
          ? client.callAt(endpoint, KV.method.range, { key, serializable: true })
          : client.callAt(endpoint, KV.method.put, { key, value: Buffer.from(value) }));
        const read = 'kvs' in answer ? Buffer.from(answer.kvs[0]?.value ?? []).toString() : null;
        lines.push({
          ...sent,
          operation: value ? 'put' : 'get',
          value: value ?? read,
          revision: String(answer.header?.revision),
          answeredAt: performance.now(),
        });
      };
      await operate(apart.clientUrl, 'old');
      await clusters.disturb(id, { kind: 'cut-off', node: apart.name });
      await operate(leading.clientUrl, 'new');
      await operate(leading.clientUrl, null);
      expect([contradictionsIn(lines), isLinearizable(lines)]).toEqual([[], true]);
      await operate(apart.clientUrl, null);
      expect([contradictionsIn(lines), isLinearizable(lines)]).toMatchObject([[{ value: 'old' }], false]);
    }));

  it('a drill stops at what it expects in vain, and is not held', () =>
    withServices(etcd, async (services) => {
      const { report, notes } = await runDrill(
        services,
        await doing({ expect: 'no-writes' }, { kill: 'leader' }),
        3,
      );
      expect(report).toMatchObject({ outcome: 'broken', promises: { script: { wrong: 1 } } });
      expect(notes).toEqual([{ kind: 'expected', what: 'no-writes', isMet: false }]);
    }));

  it('a drill fails after a minute in which its workload reaches nobody', () =>
    withServices(etcd, async (services) => {
      const workloads = openWorkloads({
        ...services,
        connections: {
          client: (to) => services.connections.client(to),
          specOfAll: () => Promise.resolve({ endpoints: ['http://127.0.0.1:1'], user: null, tls: null }),
        },
      });
      onTestFinished(() => workloads.dispose());
      const order = { script: await doing({ heal: 'all' }), nodes: 1, etcdPath: null, isStepwise: false };
      const drill = new Drill(order, { ...services, workloads });
      const { id } = await until('it has a cluster', () => drill.state.value.cluster);
      const { state } = workloads.get({ kind: 'local', cluster: id });
      await until('the workload has begun', () => state.value.run?.figures);
      expect(drill.state.value.phase.kind).toBe('preparing');

      const now = performance.now.bind(performance);
      const clock = vi.spyOn(performance, 'now').mockImplementation(() => now() + 60_000);
      onTestFinished(() => clock.mockRestore());
      await expect
        .poll(() => drill.state.value.phase)
        .toMatchObject({ failure: { code: 'DRILL_NOT_READY' } });
      await until('the workload has ended', () => state.value.run?.phase.kind === 'ended');
    }));

  it('a report has no character that controls a terminal or reorders text', () =>
    withServices(etcd, async (services) => {
      const title = 'a\u009b\u202e😀';
      const { drill } = await runDrill(services, { ...(await doing({ heal: 'all' })), title }, 3);
      const json = (await drill.report('json')) ?? '';
      expect(json).toMatch(/^[\n -~]+$/);
      expect(JSON.parse(json)).toMatchObject({ title });
      for (const format of ['md', 'html'] as const)
        expect(await drill.report(format)).toMatch(/^[^\u009b\u202e]+$/);
    }));

  it('a drill neither reports nor stops a workload that the user started in place of its own', () =>
    withServices(etcd, async (services) => {
      const script = await doing({ heal: 'all' });
      const { drill, workload, finish } = await waitingDrill(services, script);
      await workload.stop();
      await workload.start({ ...script.workload, minutes: 5, endpoints: null });
      expect(await finish()).toMatchObject({ report: { operations: { tried: null, lost: null } } });
      expect(workload.state.value.run?.phase.kind).toBe('running');
      await drill.close();
    }));

  it.each([
    ['does not blame etcd for what another client writes and deletes', false],
    ['says that a lease that ended early may have been revoked', true],
  ])('a drill %s', (_, revokes) =>
    withServices(etcd, async (services) => {
      const { drill, client, prefix, finish } = await waitingDrill(services, await doing({ heal: 'all' }));
      await put(client, { key: Buffer.from(`${prefix}k-mine`), value: Buffer.from('0-1 .., edited') });
      const own = { key: Buffer.from(`${prefix}k0`), rangeEnd: Buffer.from(`${prefix}k:`), limit: 1n };
      const written = await until('it has written', async () => (await range(client, own)).kvs[0]);
      // The same value without the lease, as "Change lease" writes it; to a key that nobody reads.
      await put(client, { key: Buffer.from(`${prefix}k-copy`), value: written.value });
      const key = Buffer.from(`${prefix}lease/`);
      // The first may be about to expire anyway, and the drill has judged one when the next appears.
      for (let round = 0; round < 4; round++) {
        const kv = await until(
          'there is a lease',
          async () => (await range(client, { key, rangeEnd: prefixEnd(key) })).kvs[0],
        );
        await succeeds(revokes ? revokeLease(client, kv.lease) : deleteRange(client, { key: kv.key }));
      }
      const promises = { watch: { wrong: 0 }, lease: { outcome: revokes ? 'broken' : 'held' } };
      expect(await finish()).toMatchObject({ report: { promises } });
      expect((await drill.report('md'))?.includes('was revoked')).toBe(revokes);
      await drill.close();
    }),
  );

  it('a drill decides nothing when another client deletes its keys and the history is compacted', () =>
    withServices(etcd, async (services) => {
      const usual = await doing({ database: 'compact' });
      // Among so many keys, later writes bring back next to none.
      const script = { ...usual, workload: { ...usual.workload, keys: 10_000 } };
      const { drill, client, prefix, finish } = await waitingDrill(services, script);
      const key = Buffer.from(`${prefix}k`);
      await until(
        'keys are deleted',
        async () => (await deleteRange(client, { key, rangeEnd: prefixEnd(key) })).deleted > 5n,
      );
      expect(await finish()).toMatchObject({ report: { outcome: 'undecided', operations: { lost: null } } });
      await drill.close();
    }));

  it('all fills of a drill share one limit, and say when they reach it', () =>
    withServices(etcd, async ({ clusters, connections }) => {
      const id = await clusters.create(plan(1));
      await allNodes(clusters, id, 'up');
      const client = connections.client({ kind: 'local', cluster: id });
      const { signal } = new AbortController();
      const subject = new DrillCluster(id, clusters, client, new Timeline(), signal, 1);
      const before = await presentRevision(client, { signal });
      for (let fill = 0; fill < 2; fill++)
        await expect(perform({ database: 'fill' }, subject).next()).rejects.toMatchObject({
          code: 'DRILL_FILL_LIMIT',
          data: { mib: 1 },
        });
      expect(await presentRevision(client, { signal })).toBe(before + 4n);
    }));

  it('a drill names the node that it lacks', () =>
    withServices(etcd, async (services) => {
      await expect(runDrill(services, await doing({ kill: 'n7' }), 3)).rejects.toThrow(/DRILL_NO_TARGET.*n7/);
    }));

  it.each([
    ['the app deletes the cluster of a drill', 'quit', null, []],
    ['the app keeps the cluster of a drill that the user has renamed', 'quit', 'mine', ['mine']],
    ['a drill keeps its cluster when the user has renamed it', 'close', 'mine', ['mine']],
  ] as const)('closing %s', (_, end, name, left) =>
    withServices(etcd, async (services) => {
      const { clusters } = services;
      const order = { script: await doing({ heal: 'all' }), nodes: 3, etcdPath: null, isStepwise: true };
      const drill = new Drill(order, services);
      const { id } = await until('it has a cluster', () => drill.state.value.cluster, { deadlineMs: 60_000 });
      if (name !== null) await clusters.rename(id, name);
      await drill[end]();
      expect(clusters.state.value.clusters.map((each) => each.name)).toEqual(left);
    }),
  );

  it('a report says that the user changed the cluster during the drill', () =>
    withServices(etcd, async (services) => {
      const { drill, finish } = await waitingDrill(services, await doing({ heal: 'all' }));
      await services.clusters.addNode(drill.state.value.cluster?.id ?? '', false);
      await finish();
      expect(await drill.report('md')).toContain(`was changed to 4 nodes of etcd ${etcd.version}`);
    }));

  it('a drill offers no next step once its cluster is deleted', () =>
    withServices(etcd, async (services) => {
      const { drill } = await waitingDrill(services, await doing({ heal: 'all' }));
      const { id = '', name = '' } = drill.state.value.cluster ?? {};
      await services.clusters.remove(id, name);
      await drill.ended;
      expect(drill.state.value.phase).toMatchObject({ kind: 'failed', failure: { code: 'NOT_FOUND' } });
    }));

  it.each(['preparing', 'waiting'])('a drill that is closed while %s leaves nothing', (phase) =>
    withServices(etcd, async (services) => {
      const drill = new Drill(
        { script: await doing({ pause: 'leader' }), nodes: 3, etcdPath: null, isStepwise: true },
        services,
      );
      await until(phase, () => drill.state.value.phase.kind === phase, { deadlineMs: 60_000 });
      await drill.close();
      expect(services.clusters.state.value.clusters).toEqual([]);
    }),
  );
});
