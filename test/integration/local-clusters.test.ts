import { existsSync } from 'node:fs';
import { readFile, realpath, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { defaultTuning } from '../../src-shared/contract/local';
import { etcdFolders } from '../support/etcd/etcd';
import {
  allNodes,
  clusterOf,
  leader,
  LocalFixture,
  nodeOf,
  nodeState,
  pidOf,
  plan,
  startedCluster,
} from '../support/local-clusters';
import { watchElections } from '../support/elections';
import { until } from '../support/until';
import { forTest } from '../support/for-test';

describe.each(etcdFolders())('a local cluster of etcd $version', (etcd) => {
  let fixture: LocalFixture;
  beforeEach(async () => {
    fixture = await forTest(LocalFixture.make(etcd));
  });

  it('loses its leader to a kill, elects another, and the killed node catches up', async () => {
    const clusters = await fixture.open();
    const id = await startedCluster(clusters, plan(3));
    const first = await leader(clusters, id);
    const electionOf = watchElections(clusters, id);
    expect(await electionOf(first)).toMatchObject({ lost: null });

    await clusters.killNode(id, first);
    expect(nodeOf(clusters, id, first).state).toMatchObject({
      kind: 'crashed',
      signal: 'SIGKILL',
      byUs: true,
    });
    const second = await leader(clusters, id, first);
    const change = await electionOf(second);
    expect(change.lost).toMatchObject({ node: first, how: 'killed' });
    expect(change.afterMs).toBeTypeOf('number');

    // The log names the leader before its health check passes.
    await nodeState(clusters, id, second, 'up');
    await fixture.etcdctl(clusterOf(clusters, id), 'put', 'while', 'away');
    await clusters.startNode(id, first);
    await nodeState(clusters, id, first, 'up');
    await until('all members are at the same revision', () => {
      const rows = clusters.observer(id).state.value.rows;
      return new Set(rows.map(({ status }) => status?.revision)).size === 1;
    });
  });

  it('is stopped with all its processes, and starts again with its data', async () => {
    const clusters = await fixture.open();
    const id = await startedCluster(clusters, plan(1));
    await fixture.etcdctl(clusterOf(clusters, id), 'put', 'kept', 'yes');
    await clusters.stop(id);
    expect(nodeOf(clusters, id, 'n1').state).toEqual({ kind: 'stopped' });
    expect(await fixture.processes()).toEqual([]);
    await clusters.start(id);
    await allNodes(clusters, id, 'up');
    expect(await fixture.etcdctl(clusterOf(clusters, id), 'get', 'kept')).toBe('kept\nyes\n');
  });

  it('takes every setting of the form', async () => {
    const clusters = await fixture.open();
    const tuning = {
      ...defaultTuning,
      heartbeatMs: 50,
      electionMs: 600,
      quotaBytes: 64 * 1024 * 1024,
      snapshotCount: 1000,
      autoCompaction: { mode: 'periodic' as const, retention: '10m' },
      extraFlags: ['--max-txn-ops=200'],
    };
    await startedCluster(clusters, plan(1, { tuning }));
    const [entry] = await fixture.processes();
    const given = entry?.command.kind === 'arguments' ? entry.command.all : [];
    expect(given).toContain('--auto-compaction-retention=10m');
    expect(given.at(-1)).toBe('--max-txn-ops=200');
  });
});

describe('local clusters', () => {
  let fixture: LocalFixture;
  beforeEach(async () => {
    fixture = await forTest(LocalFixture.make());
  });

  it('are stopped when the app closes, and are shown stopped by the next', async () => {
    const clusters = await fixture.open();
    const id = await startedCluster(clusters, plan(3));
    await clusters.close();
    expect(await fixture.processes()).toEqual([]);
    const next = await fixture.open();
    expect(clusterOf(next, id).nodes.map(({ state }) => state)).toEqual([
      { kind: 'stopped' },
      { kind: 'stopped' },
      { kind: 'stopped' },
    ]);
  });

  it('end when the app closes even while paused', async () => {
    const clusters = await fixture.open();
    const id = await startedCluster(clusters, plan(1));
    await clusters.pauseNode(id, 'n1');
    await clusters.close();
    expect(await fixture.processes()).toEqual([]);
  });

  it('that are to be kept live on when the app closes, and the next app has them', async () => {
    const clusters = await fixture.open();
    const id = await startedCluster(clusters, plan(1));
    await clusters.setKeepRunning(id, true);
    const pid = pidOf(nodeOf(clusters, id, 'n1'));
    await clusters.close();
    expect((await fixture.processes()).map((entry) => entry.pid)).toEqual([pid]);
    const next = await fixture.open();
    expect(await nodeState(next, id, 'n1', 'up')).toMatchObject({ pid });
    expect(clusterOf(next, id).keepRunning).toBe(true);
    await next.setKeepRunning(id, false);
  });

  it('live on and are found also when their etcd is a script that becomes another program', async () => {
    const script = join(fixture.folder, '.etcd-script');
    await writeFile(script, `#!/bin/sh\nexec "${fixture.binary}" "$@"\n`, { mode: 0o755 });
    const clusters = await fixture.open(script);
    const id = await startedCluster(clusters, plan(1));
    const pid = pidOf(nodeOf(clusters, id, 'n1'));
    const record = join(clusterOf(clusters, id).folder, 'cluster.json');
    const program = await realpath(fixture.binary);
    await until('the program is kept', async () => (await readFile(record, 'utf8')).includes(program));
    await clusters.setKeepRunning(id, true);
    await clusters.close();
    const next = await fixture.open(script);
    expect(await nodeState(next, id, 'n1', 'up')).toMatchObject({ pid });
    await next.stopNode(id, 'n1');
    expect(await fixture.processes()).toEqual([]);
    await next.setKeepRunning(id, false);
  });

  it('get their signals also when their etcd is the child of a script', async () => {
    const script = join(fixture.folder, '.etcd-script');
    await writeFile(script, `#!/bin/sh\n"${fixture.binary}" "$@"\nexit $?\n`, { mode: 0o755 });
    const clusters = await fixture.open(script);
    const id = await clusters.create(plan(1));
    const states = async () => (await fixture.processes()).map(({ state }) => state);
    for (const end of [() => clusters.killNode(id, 'n1'), () => clusters.stop(id)]) {
      await clusters.start(id);
      await allNodes(clusters, id, 'up');
      await clusters.pauseNode(id, 'n1');
      await expect.poll(states).toEqual(['paused', 'paused']);
      await end();
      await expect.poll(states).toEqual([]);
    }
  });

  it('are paused and resumed, by us and by others', async () => {
    const clusters = await fixture.open();
    const id = await startedCluster(clusters, plan(1));
    await clusters.pauseNode(id, 'n1');
    await nodeState(clusters, id, 'n1', 'paused');
    const paused = nodeOf(clusters, id, 'n1');
    await clusters.resumeNode(id, 'n1');
    await nodeState(clusters, id, 'n1', 'up');
    process.kill(pidOf(paused), 'SIGSTOP');
    await nodeState(clusters, id, 'n1', 'paused');
    process.kill(pidOf(paused), 'SIGCONT');
    await nodeState(clusters, id, 'n1', 'up');
  });

  it('tell a kill by others from one of ours', async () => {
    const clusters = await fixture.open();
    const id = await startedCluster(clusters, plan(1));
    process.kill(pidOf(nodeOf(clusters, id, 'n1')), 'SIGKILL');
    const state = await nodeState(clusters, id, 'n1', 'crashed');
    expect(state).toMatchObject({ signal: 'SIGKILL', byUs: false });
    expect(state.tail.length).toBeGreaterThan(3);
  });

  it('without a majority are unhealthy and say that there is no leader', async () => {
    const clusters = await fixture.open();
    const id = await startedCluster(clusters, plan(3));
    await Promise.all([clusters.killNode(id, 'n1'), clusters.killNode(id, 'n2')]);
    const state = await nodeState(clusters, id, 'n3', 'unhealthy');
    expect(['no-leader', 'no-answer']).toContain(state.reason.trouble);
    await until('it says that there is no leader', () => {
      const now = nodeOf(clusters, id, 'n3').state;
      return now.kind === 'unhealthy' && now.reason.trouble === 'no-leader';
    });
    await clusters.start(id);
    await allNodes(clusters, id, 'up');
  });

  it('say what a leader was lost by: a pause, and a stop that hands over', async () => {
    const clusters = await fixture.open();
    const id = await startedCluster(clusters, plan(3));
    const first = await leader(clusters, id);
    const electionOf = watchElections(clusters, id);
    await clusters.stopNode(id, first);
    const second = await leader(clusters, id, first);
    await expect.poll(() => electionOf(second)).toMatchObject({ lost: { node: first, how: 'stopped' } });
    await clusters.startNode(id, first);
    await nodeState(clusters, id, first, 'up');
    await clusters.pauseNode(id, second);
    const third = await leader(clusters, id, second);
    await expect.poll(() => electionOf(third)).toMatchObject({ lost: { node: second, how: 'paused' } });
  });

  it('refuse a second action while one is under way', async () => {
    const clusters = await fixture.open();
    const id = await startedCluster(clusters, plan(1));
    const stopping = clusters.stop(id);
    await expect(clusters.start(id)).rejects.toMatchObject({ code: 'BUSY' });
    await expect(clusters.restartNode(id, 'n1')).rejects.toMatchObject({ code: 'BUSY' });
    await stopping;
    await expect(clusters.killNode(id, 'n1')).rejects.toMatchObject({ code: 'NODE_NOT_RUNNING' });
  });

  it('are stopped after an action on a node, instead of refusing', async () => {
    const clusters = await fixture.open();
    const id = await startedCluster(clusters, plan(1));
    await Promise.all([clusters.restartNode(id, 'n1'), clusters.stop(id)]);
    expect(await fixture.processes()).toEqual([]);
  });

  it('are not kept running when the app closes while their stop waits', { tags: ['long'] }, async () => {
    const clusters = await fixture.open();
    const id = await startedCluster(clusters, plan(2));
    await clusters.setKeepRunning(id, true);
    // etcd refuses a new member for the first 5 s.
    const adding = clusters.addNode(id, true).catch(() => undefined);
    await until('n3 is joining', () => clusterOf(clusters, id).nodes.some(({ busy }) => busy), {
      everyMs: 5,
    });
    const stopping = clusters.stop(id);
    const { busy } = clusterOf(clusters, id);
    await fixture.close();
    expect(await fixture.processes()).toEqual([]);
    expect(busy).toBe('stopping');
    await Promise.all([adding, stopping]);
    expect(await fixture.processes()).toEqual([]);
  });

  it('have a node killed that is busy: the stop that takes too long is over, and a restart goes on', async () => {
    const clusters = await fixture.open();
    const id = await startedCluster(clusters, plan(1));
    const stopping = clusters.stop(id);
    await clusters.killNode(id, 'n1');
    await stopping;
    expect(nodeOf(clusters, id, 'n1').state).toMatchObject({ kind: 'crashed', byUs: true });

    await clusters.start(id);
    await allNodes(clusters, id, 'up');
    const pid = pidOf(nodeOf(clusters, id, 'n1'));
    const restarting = clusters.restartNode(id, 'n1');
    await clusters.killNode(id, 'n1');
    await restarting;
    await allNodes(clusters, id, 'up');
    expect(pidOf(nodeOf(clusters, id, 'n1'))).not.toBe(pid);
  });

  it('are renamed, duplicated without data, and deleted only by their name', async () => {
    const clusters = await fixture.open();
    const id = await startedCluster(clusters, plan(1));
    await fixture.etcdctl(clusterOf(clusters, id), 'put', 'mine', '1');
    await expect(clusters.duplicate(id, 'Local')).rejects.toMatchObject({ code: 'NAME_TAKEN' });
    await clusters.rename(id, 'first');
    const copy = await clusters.duplicate(id, 'second');
    await allNodes(clusters, copy, 'up');
    expect(await fixture.etcdctl(clusterOf(clusters, copy), 'get', 'mine')).toBe('');
    expect(fixture.users.value.get(fixture.binary)).toEqual(['first', 'second']);
    const { folder } = clusterOf(clusters, id);
    await expect(clusters.remove(id, 'local')).rejects.toMatchObject({ code: 'NAME_MISMATCH' });
    await clusters.remove(id, 'first');
    expect(existsSync(folder)).toBe(false);
    expect(clusters.state.value.clusters.map(({ name }) => name)).toEqual(['second']);
    expect(fixture.users.value.get(fixture.binary)).toEqual(['second']);
  });

  it('made at once get ports of their own', { tags: ['long'] }, async () => {
    const clusters = await fixture.open();
    const ids = await Promise.all(['a', 'b'].map((name) => clusters.create(plan(3, { name }))));
    const ports = ids.flatMap((id) =>
      clusterOf(clusters, id).nodes.flatMap(({ clientPort, peerPort }) => [clientPort, peerPort]),
    );
    expect(new Set(ports).size).toBe(12);
    for (const id of ids) await allNodes(clusters, id, 'up');
  });

  it('suggest a free name and free ports', async () => {
    const clusters = await fixture.open();
    const before = await clusters.suggest(3);
    expect(before.name).toBe('demo-1');
    const id = await clusters.create(plan(3, { name: before.name }));
    expect(clusterOf(clusters, id).nodes[0]?.clientPort).toBe(before.firstPort);
    // A smaller cluster could fit into a gap below the first one.
    const after = await clusters.suggest(3);
    expect(after.name).toBe('demo-2');
    expect(after.firstPort).toBeGreaterThanOrEqual((before.firstPort ?? 0) + 6);
  });
});
