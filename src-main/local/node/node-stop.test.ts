import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { defaultTuning } from '@shared/contract/local';
import { silentLog } from '../../base/log';
import { Launcher } from '../../base/programs/launcher';
import { LocalCluster } from '../cluster/cluster';
import type { ProcessEntry } from '../process/process-entry';
import type { ProcessTable } from '../process/process-table';
import type { ClusterRecord, NodeFate, NodeRecord } from '../record/record';

let folder: string;
let child: ChildProcess;
let entry: ProcessEntry;
beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-test-stop-'));
  child = spawn(process.execPath, ['-e', 'setInterval(() => undefined, 1000)'], { stdio: 'ignore' });
  await once(child, 'spawn');
  entry = {
    pid: child.pid ?? 0,
    startTime: '1',
    startedAt: '2026-11-23T17:00:00.000Z',
    state: 'running',
    executable: process.execPath,
    command: { kind: 'arguments', all: ['etcd', '--name=n1', `--data-dir=${join(folder, 'n1', 'data')}`] },
  };
});
afterEach(async () => {
  vi.restoreAllMocks();
  vi.useRealTimers();
  if (child.exitCode === null && child.signalCode === null) {
    child.kill('SIGKILL');
    await once(child, 'exit');
  }
  rmSync(folder, { recursive: true });
});

/** A cluster of one node whose process never leaves the system's table, as if a disk held it. */
function clusterThatStays(): LocalCluster {
  const cluster = clusterWith({ kind: 'running' }, () => undefined);
  cluster.adopt([entry]);
  return cluster;
}

function clusterWith(
  fate: NodeFate,
  written: (record: ClusterRecord) => unknown,
  more: Partial<NodeRecord> = {},
): LocalCluster {
  const table: ProcessTable = {
    intervalMs: 10,
    list: () => Promise.resolve([entry]),
    look: () => Promise.resolve(new Map([[entry.pid, entry]])),
  };
  return new LocalCluster(
    {
      id: 'ab',
      name: 'demo',
      createdAt: entry.startedAt,
      etcd: { path: process.execPath, version: '3.6.14', executable: process.execPath },
      tuning: defaultTuning,
      keepRunning: false,
      security: 'none',
      nodes: [{ name: 'n1', clientPort: 1, peerPort: 2, fate, logOffset: 0, ...more }],
    },
    {
      folder,
      write: async (record) => {
        await written(record);
      },
      resolve: (path) => Promise.resolve({ path, version: '3.6.14', executable: path }),
      reserved: () => new Map(),
      inUse: () => new Map(),
      did: () => undefined,
      closing: () => false,
      leaving: () => false,
      launcher: new Launcher(folder),
      table,
      refreshMs: () => 60_000,
      log: silentLog,
    },
  );
}

it('a node whose process outlives SIGKILL is shown as living, and its data is not deleted', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const cluster = clusterThatStays();
  const remove = vi.fn(() => Promise.resolve());
  const failed = expect(cluster.delete(remove)).rejects.toMatchObject({
    code: 'NODE_NOT_ENDED',
    data: { node: 'n1', pid: entry.pid },
  });
  await vi.advanceTimersByTimeAsync(15_000);
  await failed;
  expect(remove).not.toHaveBeenCalled();
  const { busy, nodes } = cluster.state.value;
  expect(busy).toBeNull();
  expect(nodes[0]?.state).toMatchObject({ kind: 'starting', pid: entry.pid });
  expect(cluster.record.nodes[0]?.fate).toEqual({ kind: 'running' });
  await cluster.dispose();
});

it('a node that may not be signalled is not shown as stopping for ever', async () => {
  const cluster = clusterThatStays();
  const refused = Object.assign(new Error('not permitted'), { code: 'EPERM' });
  vi.spyOn(process, 'kill').mockImplementation(() => {
    throw refused;
  });
  await expect(cluster.stop()).rejects.toBe(refused);
  expect(cluster.state.value.nodes[0]?.state.kind).toBe('starting');
  await cluster.dispose();
});

it('a stop that waits for a node is in the record, in case the app is killed', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  vi.spyOn(process, 'kill').mockReturnValue(true);
  const cluster = clusterThatStays();
  const actions = Promise.allSettled([cluster.pauseNode('n1'), cluster.stop()]);
  expect(cluster.record.nodes[0]?.fate).toEqual({ kind: 'running', stopping: true });
  entry = { ...entry, state: 'paused' };
  await vi.advanceTimersByTimeAsync(15_000);
  await actions;
  await cluster.dispose();
});

it('an app that closes does not fail for a node that does not end', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const cluster = clusterThatStays();
  const closed = cluster.close();
  await vi.advanceTimersByTimeAsync(15_000);
  await closed;
  expect(cluster.disposed).toBe(true);
  expect(cluster.record.nodes[0]?.fate).toEqual({ kind: 'running' });
});

it('a node that was being stopped when the app was killed is stopped for the next app', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  let fate: NodeFate = { kind: 'running' };
  const killed = clusterWith(fate, ({ nodes }) => {
    fate = nodes[0]?.fate ?? fate;
  });
  killed.adopt([entry]);
  const closed = killed.close();
  await vi.advanceTimersByTimeAsync(100);
  const left = fate;

  const gone = clusterWith(left, () => undefined);
  gone.adopt([]);
  expect(gone.state.value.nodes[0]?.state).toEqual({ kind: 'stopped' });
  const living = clusterWith(left, () => undefined);
  living.adopt([entry]);
  expect(living.state.value.nodes[0]?.state).toMatchObject({ kind: 'stopping', pid: entry.pid });
  await vi.advanceTimersByTimeAsync(15_000);
  await Promise.all([closed, gone.dispose(), living.dispose()]);
});

it('a node that was being restarted when the app was killed says so in the next app', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const saved: NodeRecord[] = [];
  const killed = clusterWith({ kind: 'running' }, ({ nodes }) => saved.push(...nodes));
  killed.adopt([entry]);
  const failed = expect(killed.restartNode('n1')).rejects.toMatchObject({ code: 'NODE_NOT_ENDED' });
  await vi.waitFor(() => expect(saved.at(-1)?.fate).toHaveProperty('stopping'));

  const next = clusterWith({ kind: 'running' }, () => undefined, saved.at(-1));
  next.adopt([]);
  expect(next.state.value.nodes[0]?.state).toEqual({ kind: 'stopped', wasRestarting: true });
  await vi.advanceTimersByTimeAsync(15_000);
  await failed;
  expect(saved.at(-1)?.restarting).toBeUndefined();
  await Promise.all([killed.dispose(), next.dispose()]);
});

it('a cluster whose stop the next app completes is stopping until then, so that no start leaves a node out', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const cluster = clusterWith({ kind: 'running', stopping: true }, () => undefined);
  cluster.adopt([entry]);
  expect(cluster.state.value.busy).toBe('stopping');
  await expect(cluster.start()).rejects.toMatchObject({ code: 'BUSY' });
  await vi.advanceTimersByTimeAsync(15_000);
  expect(cluster.state.value.busy).toBeNull();
  await cluster.dispose();
});

it.each([
  ['is saved before the node gets its signal', 'saved, SIGTERM', (saved: () => void) => setImmediate(saved)],
  ['is not held up by a disk that hangs', 'SIGTERM', () => undefined],
])('a stop %s', async (_, order, write) => {
  const seen: string[] = [];
  const cluster = clusterWith({ kind: 'running' }, ({ nodes }) => {
    const [node] = nodes;
    if (node?.fate.kind !== 'running' || !node.fate.stopping) return undefined;
    return new Promise<void>((resolve) => {
      write(() => {
        seen.push('saved');
        resolve();
      });
    });
  });
  cluster.adopt([entry]);
  vi.spyOn(process, 'kill').mockImplementation((_pid, signal) => {
    seen.push(String(signal));
    throw new Error('not permitted');
  });
  await expect(cluster.stop()).rejects.toThrow('not permitted');
  expect(seen.join(', ')).toBe(order);
  await cluster.dispose();
});
