import { existsSync, statSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { DisposableStore } from '../../src-main/base/lifecycle';
import { silentLog } from '../../src-main/base/log';
import { RemoteConnections } from '../../src-main/connections/remotes';
import type { LocalClusters } from '../../src-main/local/local-clusters';
import { localShells } from '../../src-main/local/shell';
import { loadNodePty } from '../../src-main/terminal/node-pty';
import { Terminals } from '../../src-main/terminal/terminals';
import { cleanEnv } from '../support/etcd/clean-env';
import { scenarioEtcds, startCluster, twin } from '../support/etcd/etcd';
import { allNodes, LocalFixture, nodeOf, nodeState, plan, startedCluster } from '../support/local-clusters';
import { TcpProxy } from '../support/tcp-proxy';
import { TerminalScreen } from '../support/terminal';
import { until } from '../support/until';
import { forTest, kept } from '../support/for-test';
import { usualSettings } from '../support/connection-draft';

/** Prints OK, or where etcdctl found nobody. */
const PUT = 'etcdctl put foo ours --command-timeout=1s 2>&1 | grep -o "^OK\\|no-node-runs"';

let times = 0;
/** What the shell prints for a command, in one line. */
async function says(screen: TerminalScreen, command: string): Promise<string> {
  const mark = `said${++times}`;
  screen.type(`echo "${mark}""<$(${command} | tr '\\n' ' ')>"\r`);
  return (await screen.shows(new RegExp(`${mark}<([^>]*) ?>`)))[1]?.trim() ?? '';
}

describe.each(scenarioEtcds())('an open terminal of a local cluster of etcd $version', (etcd) => {
  let home: string;
  let fixture: LocalFixture;
  let clusters: LocalClusters;
  let terminals: Terminals;

  beforeEach(async () => {
    home = await mkdtemp(join(tmpdir(), 'quorate-test-terminal-'));
    fixture = await forTest(LocalFixture.make(etcd));
    clusters = await fixture.open();
    const etcdctl = join(dirname(fixture.binary), 'etcdctl');
    terminals = await Terminals.open({
      folder: join(home, 'terminal'),
      allowed: true,
      shellFor: localShells(clusters.state, { resolve: () => Promise.resolve({ etcdctl }) }),
      load: loadNodePty,
      log: silentLog,
      env: { ...cleanEnv(), SHELL: '/bin/bash', HOME: home },
    });
  });
  afterEach(async () => {
    await terminals.dispose();
    await rm(home, { recursive: true, force: true });
  });

  async function open(cluster: string): Promise<TerminalScreen> {
    const connection = { kind: 'local', cluster } as const;
    const id = await terminals.create(connection, null, { columns: 300, rows: 30 });
    return new TerminalScreen(terminals, id);
  }

  /** The ports that etcdctl asks. */
  async function asked(screen: TerminalScreen, before = '', flags = ''): Promise<number[]> {
    const health = `${before} etcdctl endpoint health --command-timeout=2s ${flags} 2>&1`;
    // etcdctl's own log has ports of connections, too.
    const asked = `grep -o '127.0.0.1:[0-9]* is ' | grep -o ':[0-9]*' | cut -d: -f2 | sort -nu`;
    const ports = await says(screen, `${health} | ${asked}`);
    return ports.split(' ').map(Number);
  }

  const port = (cluster: string, node: string) => nodeOf(clusters, cluster, node).clientPort;

  it('asks the nodes that run, and never another etcd at the address of a node that does not', async () => {
    const id = await startedCluster(clusters, plan(3));
    const [n1, n2, n3] = ['n1', 'n2', 'n3'].map((name) => port(id, name));
    const screen = await open(id);
    expect(await asked(screen)).toEqual([n1, n2, n3]);

    await clusters.killNode(id, 'n1');
    await nodeState(clusters, id, 'n1', 'crashed');
    const other = await startCluster({ folder: etcd.folder, size: 1 });
    const proxy = await TcpProxy.open(Number(new URL(other.endpoints[0] ?? '').port), n1);
    try {
      await other.etcdctl(['put', 'foo', 'theirs']);
      expect(await asked(screen)).toEqual([n2, n3]);
      expect(await says(screen, 'etcdctl put foo ours')).toBe('OK');
      const reads = 'for each in 1 2 3 4 5 6; do etcdctl get foo --print-value-only; done';
      expect(await says(screen, reads)).toBe('ours ours ours ours ours ours');
      expect(await other.etcdctl(['get', 'foo', '--print-value-only'])).toBe('theirs\n');
      await expect(clusters.startNode(id, 'n1')).rejects.toMatchObject({ code: 'NODE_PORT_TAKEN' });
      expect(await asked(screen)).toEqual([n2, n3]);
      // What the user says themselves is asked all the same.
      const [theirs] = other.endpoints;
      const theirPort = Number(new URL(theirs ?? '').port);
      expect(await asked(screen, `ETCDCTL_ENDPOINTS=${theirs}`)).toEqual([theirPort]);
      expect(await asked(screen, '', `--endpoints=${theirs}`)).toEqual([theirPort]);
    } finally {
      await proxy.dispose();
      await other.dispose();
    }
    await clusters.startNode(id, 'n1');
    await nodeState(clusters, id, 'n1', 'up');
    expect(await asked(screen)).toEqual([n1, n2, n3]);
  });

  it('asks nobody when no node runs, and follows as they are started, in a shell that is started again, too', async () => {
    const id = await startedCluster(clusters, plan(3));
    const all = ['n1', 'n2', 'n3'].map((name) => port(id, name));
    await clusters.killNode(id, 'n3');
    await nodeState(clusters, id, 'n3', 'crashed');
    const screen = await open(id);
    expect(await asked(screen)).toEqual(all.slice(0, 2));
    await clusters.stop(id);
    expect(await says(screen, PUT)).toContain('no-node-runs');
    expect(await says(screen, 'etcdctl version 2>&1')).toContain('no endpoint to ask');
    await clusters.startNode(id, 'n3');
    expect(await asked(screen)).toEqual(all.slice(2));
    screen.type('exit\r');
    await screen.exit();
    await clusters.start(id);
    await terminals.restart(screen.id, { columns: 300, rows: 30 });
    expect(await asked(screen)).toEqual(all);
  });

  it('writes nothing to the cluster that gets the ports of its deleted one', async () => {
    const id = await clusters.create(plan(1));
    const firstPort = port(id, 'n1');
    const screen = await open(id);
    await clusters.remove(id, 'local');
    const next = await clusters.create({ ...plan(1), firstPort });
    await allNodes(clusters, next, 'up');
    expect(await says(screen, PUT)).toContain('no-node-runs');
    expect(await says(screen, `etcdctl --endpoints=127.0.0.1:${firstPort} get foo`)).toBe('');
  });

  it('keeps them in a file that only its user can read, as long as it is open', async () => {
    const id = await clusters.create(plan(1));
    const screen = await open(id);
    const file = join(home, 'terminal', screen.id, 'endpoints');
    expect(statSync(file).mode & 0o777).toBe(0o600);
    await terminals.close(screen.id);
    await clusters.stop(id);
    await clusters.remove(id, 'local');
    expect(existsSync(file)).toBe(false);
  });
});

it('a terminal whose endpoints lead to different clusters writes to none, also after one is chosen', async () => {
  const store = new DisposableStore();
  onTestFinished(() => store.dispose());
  const home = await mkdtemp(join(tmpdir(), 'quorate-test-terminal-'));
  store.defer(() => rm(home, { recursive: true, force: true }));
  const some = store.add(await startCluster({ size: 1 }));
  const other = store.add(await startCluster({ size: 1 }));
  const remotes = store.add(
    new RemoteConnections({
      dataFolder: home,
      secrets: null,
      intervalMs: () => 250,
      etcdctl: () => Promise.resolve({ path: join(some.folder, 'etcdctl'), version: '3.5.0' }),
      log: silentLog,
    }),
  );
  const tls = { ca: null, certificate: null, key: null, serverName: null, skipVerify: false };
  const draft = {
    ...usualSettings,
    name: 'both',
    colour: 'teal',
    user: null,
    password: null,
    tls,
    roundTripMs: 2000,
  } as const;
  const id = await remotes.save(null, { ...draft, endpoints: [...some.endpoints, ...other.endpoints] });
  const terminals = store.add(
    await Terminals.open({
      folder: join(home, 'terminal'),
      allowed: true,
      shellFor: (_, member) => remotes.shell(id, member),
      load: loadNodePty,
      log: silentLog,
      env: { ...cleanEnv(), SHELL: '/bin/bash', HOME: home },
    }),
  );
  const open = async (member: string | null) =>
    new TerminalScreen(
      terminals,
      await terminals.create({ kind: 'remote', id }, member, { columns: 300, rows: 30 }),
    );
  const noted = () =>
    terminals.state.value.terminals.map(({ notes }) =>
      notes.some(({ kind }) => kind === 'differentClusters'),
    );
  const put = 'etcdctl put foo bar --command-timeout=1s 2>&1 | grep -o "^OK\\|different-clusters" | sort -u';
  const [ofBoth, ofOne] = [await open(null), await open(some.endpoints[0] ?? '')];

  await until('they are told apart, although no window shows them', () => noted()[0]);
  expect(await says(ofBoth, put)).toBe('different-clusters');
  expect(noted()).toEqual([true, false]);

  await remotes.save(id, { ...draft, endpoints: [...some.endpoints] });
  expect(await says(ofBoth, put)).toBe('different-clusters');
  for (const cluster of [some, other]) expect(await cluster.etcdctl(['get', 'foo'])).toBe('');
  for (const screen of [ofOne, await open(null)])
    expect(await says(screen, 'etcdctl put foo bar | grep OK')).toBe('OK');
  expect(noted()).toEqual([true, false, false]);
});

it('a shell gets only one of two idle clusters with the same IDs, also after its connection has changed', async () => {
  const twins = await Promise.all([1, 2].map(() => forTest(startCluster({ size: 1, flags: twin }))));
  const endpoints = twins.flatMap((cluster) => cluster.endpoints);
  const dataFolder = await mkdtemp(join(tmpdir(), 'quorate-test-terminal-'));
  onTestFinished(() => rm(dataFolder, { recursive: true }));
  const etcdctl = () => Promise.resolve(null);
  const remotes = kept(
    new RemoteConnections({ dataFolder, secrets: null, intervalMs: () => 250, etcdctl, log: silentLog }),
  );
  const tls = { ca: null, certificate: null, key: null, serverName: null, skipVerify: false };
  const draft = {
    ...usualSettings,
    name: 'twins',
    colour: 'teal',
    user: null,
    password: null,
    tls,
    roundTripMs: 2000,
  } as const;
  const id = await remotes.save(null, { ...draft, endpoints });
  const asked = (await remotes.shell(id, null)).endpoints;
  if (asked) kept(asked.onChange(() => undefined));

  const used = await until('one endpoint is left', () => endpoints.find((each) => each === asked?.value));
  expect((await remotes.client(id).pick()).endpoint).toBe(used);
  await remotes.save(id, { ...draft, endpoints: [used] });
  expect(asked?.value).toBe(used);
});
