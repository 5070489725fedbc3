import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, openSync, closeSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import type { LocalClusters } from '../../src-main/local/local-clusters';
import { clientUrl, nodeArguments, peerUrl } from '../../src-main/local/process/plan';
import { type ClusterRecord, recordFormat } from '../../src-main/local/record/record';
import { CONTROL_SOCKET } from '../../src-main/local/relay/protocol';
import { etcdctlAt } from '../support/etcd/etcdctl';
import { forTest } from '../support/for-test';
import { launcher } from '../support/launcher';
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
import { relaysIn } from '../support/test-relay';
import { until } from '../support/until';

let fixture: LocalFixture;
let clusters: LocalClusters;
beforeEach(async () => {
  fixture = await forTest(LocalFixture.make());
  clusters = await fixture.open();
});

const relays = () => relaysIn(fixture.folder);
const version = (port: number) => `http://127.0.0.1:${port}/version`;
const answers = async (port: number) => (await fetch(version(port))).ok;

/** `open`, or the system's code. */
async function dial(port: number): Promise<string | undefined> {
  const socket = connect(port, '127.0.0.1');
  try {
    await once(socket, 'connect');
    return 'open';
  } catch (error) {
    return (error as NodeJS.ErrnoException).code;
  } finally {
    socket.destroy();
  }
}

describe('the ports of a node', () => {
  it('hang while it is paused, and refuse connections once it is killed', async () => {
    const id = await startedCluster(clusters, plan(2));
    const { clientPort, peerPort } = nodeOf(clusters, id, 'n1');
    await clusters.pauseNode(id, 'n1');
    for (const port of [clientPort, peerPort])
      await expect(fetch(version(port), { signal: AbortSignal.timeout(200) })).rejects.toMatchObject({
        name: 'TimeoutError',
      });
    const waiting = answers(clientPort);
    await clusters.resumeNode(id, 'n1');
    expect(await waiting).toBe(true);

    await clusters.killNode(id, 'n1');
    expect([await dial(clientPort), await dial(peerPort)]).toEqual(['ECONNREFUSED', 'ECONNREFUSED']);
    expect(relays()).toHaveLength(1);
    await clusters.killNode(id, 'n2');
    await until('the relay has ended', () => relays().length === 0);
  });

  it('lead to it after its folder was deleted, so that its keys can be saved', async () => {
    const id = await startedCluster(clusters, plan(1));
    const node = nodeOf(clusters, id, 'n1');
    await fixture.etcdctl(clusterOf(clusters, id), 'put', 'a', 'b');
    rmSync(node.folder, { recursive: true });
    expect(await etcdctlAt(fixture.etcd.folder, [node.clientUrl])('get', 'a')).toContain('b');
  });

  // Only root can start a process as another user.
  if (process.getuid?.() === 0)
    it('refuse another user unless the cluster is shared, also while no engine runs', async () => {
      const nobody = { uid: 65_534, gid: 65_534, cwd: '/', env: { PATH: process.env['PATH'] } };
      const id = await startedCluster(clusters, plan(1));
      const { clientPort, peerPort } = nodeOf(clusters, id, 'n1');
      const getsIn = (port: number) =>
        promisify(execFile)('curl', ['--silent', version(port)], nobody).then(
          ({ stdout }) => stdout.includes('etcdserver'),
          () => false,
        );
      const both = () => Promise.all([clientPort, peerPort].map(getsIn));
      expect(await both()).toEqual([false, false]);

      await clusters.setShared(id, true);
      expect(await both()).toEqual([true, true]);
      const script = `exec 3<>/dev/tcp/127.0.0.1/${clientPort}; printf 'GET /version HTTP/1.1\\r\\nHost: localhost\\r\\n\\r\\n' >&3; cat <&3`;
      const lasting = spawn('bash', ['-c', script], nobody);
      await once(lasting.stdout, 'data');
      await Promise.all([once(lasting, 'exit'), clusters.setShared(id, false)]);

      await clusters.leave();
      expect(await both()).toEqual([false, false]);
      expect([await answers(clientPort), await answers(peerPort)]).toEqual([true, true]);
      await fixture.open();
    });
});

describe('the relay', () => {
  it('keeps a fault while no engine runs, and the next engine adopts both', async () => {
    const id = await startedCluster(clusters, plan(3));
    const first = await leader(clusters, id);
    await clusters.disturb(id, { kind: 'cut-off', node: first });
    await clusters.setKeepRunning(id, true);
    await clusters.setShared(id, true);
    await leader(clusters, id, first);
    const [before, relay] = [clusterOf(clusters, id), relays()];
    await clusters.close();

    const put = (name: string) =>
      etcdctlAt(fixture.etcd.folder, [nodeOf(clusters, id, name).clientUrl])(
        'put',
        'a',
        'b',
        '--command-timeout=1s',
      );
    await expect(put(first)).rejects.toThrow();
    await until('the others take writes', () => put(first === 'n1' ? 'n2' : 'n1'));

    const next = await fixture.open();
    expect(clusterOf(next, id)).toMatchObject({ faults: before.faults, isShared: true });
    expect(clusterOf(next, id).nodes.map(pidOf)).toEqual(before.nodes.map(pidOf));
    await next.heal(id, null);
    await until('the old leader takes writes', () => put(first));
    expect(relays()).toEqual(relay);
    await next.stop(id);
  });

  it('limits the logs while no engine runs, and ends with the last node', async () => {
    const id = await startedCluster(clusters, plan(2));
    const [one, two] = [nodeOf(clusters, id, 'n1'), nodeOf(clusters, id, 'n2')];
    await clusters.disturb(id, { kind: 'cut-off', node: 'n1' });
    await clusters.leave();
    appendFileSync(one.logFile, `${'x'.repeat(2 ** 20 - 1)}\n`.repeat(65));
    await until('the log is cut', () => statSync(`${one.logFile}.1`).size === 16 * 2 ** 20);
    expect(statSync(one.logFile).size).toBeLessThan(2 ** 20);

    process.kill(pidOf(one), 'SIGKILL');
    await until('its port is closed', async () => (await dial(one.clientPort)) === 'ECONNREFUSED');
    expect(await answers(two.clientPort)).toBe(true);
    process.kill(pidOf(two), 'SIGKILL');
    await until('the relay has ended', () => relays().length === 0);
    expect(clusterOf(await fixture.open(), id).faults).toEqual([]);
  });

  it('is replaced when it dies, with its faults', { tags: ['long'] }, async () => {
    const id = await startedCluster(clusters, plan(2));
    await clusters.disturb(id, { kind: 'cut-off', node: 'n1' });
    const old = relays();
    for (const pid of old) process.kill(pid, 'SIGKILL');
    await until('another runs', () => relays().some((pid) => !old.includes(pid)));
    const { clientUrl: url, clientPort } = nodeOf(clusters, id, 'n1');
    await until('it has the ports', () => answers(clientPort));
    const put = () => etcdctlAt(fixture.etcd.folder, [url])('put', 'a', 'b', '--command-timeout=1s');
    await expect(put()).rejects.toThrow();
    await clusters.heal(id, null);
    await until('a write succeeds', put);
  });

  it('of another release is replaced, and a port that was taken meanwhile is named until it is free', async () => {
    const id = await startedCluster(clusters, plan(1));
    const { clientPort } = nodeOf(clusters, id, 'n1');
    await clusters.leave();
    for (const pid of relays()) process.kill(pid, 'SIGKILL');
    await until('its port is closed', async () => (await dial(clientPort)) === 'ECONNREFUSED');
    const squatter = createServer((socket) => socket.destroy()).listen(clientPort, '127.0.0.1');
    onTestFinished(() => void squatter.close());
    const cwd = clusterOf(clusters, id).folder;
    rmSync(join(cwd, CONTROL_SOCKET));
    const script = `net.createServer((engine) => engine.write(JSON.stringify({ version: 0, pid: process.pid }) + '\\n')).listen('${CONTROL_SOCKET}', () => console.log())`;
    const other = spawn(process.execPath, ['-e', script], { cwd });
    await once(other.stdout, 'data');

    const [next] = await Promise.all([fixture.open(), once(other, 'exit')]);
    await expect
      .poll(() => nodeOf(next, id, 'n1').state)
      .toMatchObject({
        reason: { trouble: 'relay-port-taken' },
        failure: { code: 'NODE_PORT_TAKEN', data: { port: clientPort, pid: process.pid } },
      });
    squatter.close();
    await nodeState(next, id, 'n1', 'up');
  });

  it('that cannot start fails the start of its nodes, and leaves nothing running', async () => {
    const script = vi.spyOn(launcher, 'script').mockReturnValue(join(fixture.folder, 'missing.js'));
    onTestFinished(() => script.mockRestore());
    await expect(clusters.create(plan(1))).rejects.toMatchObject({
      code: 'RELAY_FAILED',
      data: { node: 'n1', detail: 'exit 1' },
    });
    expect(await fixture.processes()).toEqual([]);
  });
});

it(
  'nodes that an earlier release left running are adopted, and protected by a restart that keeps their data',
  { tags: ['long'] },
  async () => {
    const id = await startedCluster(clusters, plan(2));
    const { folder } = clusterOf(clusters, id);
    await fixture.etcdctl(clusterOf(clusters, id), 'put', 'written', 'before');
    await clusters.close();
    const read = recordFormat.parse(readFileSync(join(folder, 'cluster.json'), 'utf8'));
    if (read.kind !== 'read') throw new Error(read.kind);
    const pids = startAsBefore(read.content, folder);

    const next = await fixture.open();
    await allNodes(next, id, 'up');
    expect(clusterOf(next, id).nodes.map((node) => [pidOf(node), node.isUnprotected])).toEqual(
      pids.map((pid) => [pid, true]),
    );
    await expect(next.disturb(id, { kind: 'cut-off', node: 'n1' })).rejects.toMatchObject({
      code: 'NODE_UNPROTECTED',
    });
    await next.restartNodes(id, ['n1', 'n2']);
    await allNodes(next, id, 'up');
    expect(clusterOf(next, id).nodes.some((node) => node.isUnprotected)).toBe(false);
    expect(clusterOf(next, id).isShared).toBe(false);
    expect(await fixture.etcdctl(clusterOf(next, id), 'get', 'written')).toBe('written\nbefore\n');
  },
);

/** Starts the nodes in both ways of record format 1: n1 at its own peer port, the others at a socket. Returns their PIDs. */
function startAsBefore(record: ClusterRecord, folder: string): (number | undefined)[] {
  const nodes = record.nodes.map((node) => ({
    ...node,
    fate: { kind: 'running' } as const,
    ...(node.name !== 'n1' && { listensAt: 'socket' }),
  }));
  writeFileSync(join(folder, 'cluster.json'), JSON.stringify({ version: 1, ...record, nodes }));
  return nodes.map((node) => {
    const cwd = join(folder, node.name);
    const listening = {
      client: clientUrl(node, 'none'),
      peer: node.listensAt ? 'unix://peer:1' : peerUrl(node),
    };
    const start = { dataFolder: join(cwd, 'data'), listening, joins: null, alone: false, snapshots: false };
    const log = openSync(join(cwd, 'etcd.log'), 'a');
    const { pid } = spawn(fixture.binary, nodeArguments(record, node, start), {
      cwd,
      stdio: ['ignore', log, log],
    });
    closeSync(log);
    return pid;
  });
}
