import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { defaultTuning } from '@shared/contract/local';
import { defaultOptions } from '@shared/contract/watch';
import { noCondition } from '@shared/contract/watch-rules';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { version } from '../../package.json';
import { addressesIn } from '../../src-main/control/address';
import { type EngineClient, followEngine, withEngine } from '../../src-main/control/client';
import { dialHost } from '../../src-main/control/dial';
import { ControlServer } from '../../src-main/control/server';
import { TestHome } from '../support/app/home';
import { expectNothingRuns, processesWith } from '../support/app/leaks';
import { nodeProcesses } from '../support/app/node-processes';
import { startServer } from '../support/app/served-app';
import { firstEtcd } from '../support/etcd/etcd';
import { kept } from '../support/for-test';
import { until } from '../support/until';

// The built hosts, with this process as the command.

const build = resolve('out');
let home: TestHome;

beforeEach(async () => {
  home = await TestHome.make();
  vi.stubEnv('QUORATE_FIRST_PORT', String(home.firstPort));
});
afterEach(async () => {
  vi.unstubAllEnvs();
  await home.dispose();
});

const command = <T>(work: (engine: EngineClient) => Promise<T>, dataFolder = home.data) =>
  withEngine(work, { dataFolder, build });
const hello = (dataFolder?: string) => command(({ app }) => app.hello(), dataFolder);
const backgroundHosts = () => processesWith(`background.js ${home.data}`);

async function first<T>(stream: Promise<AsyncIterable<T>>): Promise<T> {
  for await (const value of await stream) return value;
  throw new Error('The stream ended without a value');
}

async function create({ local }: EngineClient, size: number): Promise<string> {
  const wanted = { name: 'demo', size, etcdPath: null, tuning: defaultTuning, firstPort: null };
  return (await local.create(wanted)).cluster;
}

async function openWindow(env: Record<string, string> = {}) {
  const server = await startServer({ ...home.env(), ...env }, ['--terminal']);
  const close = () => (server.child.kill(), server.ended);
  home.closeAtEnd({ close });
  return { close };
}

it('commands that start at once share one background host, which ends after the last', async () => {
  const engines: string[] = [];
  const meet = async ({ app }: EngineClient) => {
    const told = await app.hello();
    expect(told).toMatchObject({ host: 'background', terminal: false, dataFolder: home.data });
    engines.push(told.engine);
    await until('both are connected', () => engines.length === 2);
  };
  await Promise.all([command(meet), command(meet)]);
  expect(engines[0]).toBe(engines[1]);
  await expectNothingRuns(home.folder);
  expect(await addressesIn(home.data)).toEqual([]);
});

it('the background host stays while a cluster runs, and stops none when it is ended or killed', async () => {
  const { cluster, engine } = await command(async (client) => ({
    cluster: await create(client, 1),
    engine: (await client.app.hello()).engine,
  }));
  const nodes = nodeProcesses(home);
  expect((await hello()).engine).toBe(engine);
  for (const signal of ['SIGTERM', 'SIGKILL']) {
    for (const { pid } of backgroundHosts()) process.kill(pid, signal);
    await until('it has ended', () => backgroundHosts().length === 0);
    expect((await hello()).engine).not.toBe(engine);
    expect(nodeProcesses(home)).toEqual(nodes);
  }
  await command(({ local }) => local.stop({ cluster }));
  await expectNothingRuns(home.folder);
});

it('a window waits for a command, then takes up the nodes and their faults, and a follower goes on', async () => {
  const followed: string[] = [];
  const done = new AbortController();
  home.closeAtEnd({ close: () => Promise.resolve(done.abort()) });
  const following = followEngine(
    async ({ app }) => {
      followed.push((await app.hello(undefined, { signal: done.signal })).host);
      for await (const stage of await app.stage({}, { signal: done.signal }))
        expect(stage.cluster).toBeNull();
    },
    { dataFolder: home.data, build },
  ).catch((error: unknown) => error);

  const { opening, fault, nodes } = await command(async (engine) => {
    const cluster = await create(engine, 3);
    await until('the follower is connected', () => followed.length === 1);
    const opening = openWindow();
    const log = join(home.data, 'log', 'engine.log');
    await until('the window waits', async () => (await readFile(log, 'utf8')).includes('hand over'));
    const fault = await engine.local.disturb({ cluster, fault: { kind: 'cut-off', node: 'n1' } });
    return { opening, fault, nodes: nodeProcesses(home) };
  });
  const window = await opening;
  await until('the background host has ended', () => backgroundHosts().length === 0);
  const { clusters } = await command(({ local }) => first(local.watch({})));
  expect(JSON.stringify(clusters)).toContain(fault.id);
  expect(nodeProcesses(home)).toEqual(nodes);

  await until('the follower has the window', () => followed.length === 2);
  await window.close();
  await until('the follower has an engine again', () => followed.length === 3);
  expect(followed).toEqual(['background', 'serve', 'background']);
  done.abort();
  expect(await following).toBe(done.signal.reason);
});

it("a window without the user's PATH finds the etcd of a command", async () => {
  await rm(join(home.data, 'etcd'), { recursive: true });
  const bin = join(home.folder, 'bin');
  await mkdir(bin);
  await symlink(join(firstEtcd().folder, 'etcd'), join(bin, 'etcd'));
  await openWindow({ PATH: join(home.folder, 'nothing') });
  vi.stubEnv('PATH', bin);
  const { installs } = await command(async ({ toolchain }) => {
    await toolchain.rescan();
    return first(toolchain.watch({}));
  });
  expect(installs.map((each) => each.version)).toEqual([firstEtcd().version]);
});

it('the background host opens no saved watch, and leaves watches and passwords as they are', async () => {
  const tls = { ca: null, certificate: null, key: null, serverName: null, skipVerify: false };
  const endpoints = [`http://127.0.0.1:${home.firstPort}`];
  const remote = {
    id: 'a',
    name: 'prod',
    colour: 'teal',
    endpoints,
    user: 'root',
    tls,
    password: 'c2VhbGVk',
  };
  const connection = { kind: 'remote', id: 'a' } as const;
  const quiet = { changes: [], condition: noCondition, quietSeconds: 1, notifies: false, sounds: false };
  await writeFile(join(home.data, 'connections.json'), JSON.stringify({ version: 2, connections: [remote] }));
  const watch = {
    id: 'w',
    connection,
    range: { kind: 'all' },
    options: defaultOptions,
    alerts: [{ id: 'x', rule: { ...quiet, name: 'page', command: 'true' } }],
  };
  await writeFile(join(home.data, 'watches.json'), JSON.stringify({ version: 1, watches: [watch] }));
  const files = () =>
    Promise.all(['connections', 'watches'].map((name) => readFile(join(home.data, `${name}.json`), 'utf8')));
  const alerts = async ({ watch }: EngineClient) => (await first(watch.alerts({}))).alerts;
  const before = await files();

  await command(async (engine) => {
    expect(await alerts(engine)).toEqual([]);
    expect(await first(engine.connections.watch({}))).toMatchObject({
      connections: [{ name: 'prod', hasPassword: false }],
      secretsKept: false,
    });
  });
  await openWindow();
  expect(await files()).toEqual(before);
  expect(await command(alerts)).toHaveLength(1);
});

it('a command replaces a background host of another version', async () => {
  const engine = Promise.resolve({ router: {}, lookFirstIn: () => undefined });
  const host = { kind: 'background', version: '0.0.1' } as const;
  const old = kept(new ControlServer({ dataFolder: home.data, host, engine }));
  await old.listen();
  old.clients.onChange(() => void (old.clients.value.includes('successor') && old.dispose()));
  expect((await hello()).version).toBe(version);
});

it('a command works in a data folder with a long path', async () => {
  const dataFolder = join(home.folder, 'long'.repeat(50));
  expect(await hello(dataFolder)).toMatchObject({ dataFolder });
});

it('a command works on a full disk', async () => {
  await hello();
  await expectNothingRuns(home.folder);
  const program = [process.execPath, join(build, 'main', 'background.js'), home.data];
  // No file can take a single byte.
  const host = spawn('sh', ['-c', 'ulimit -f 0; exec "$@"', 'sh', ...program]);
  const { socket, greeting } = await until('it serves', () =>
    dialHost(home.data, 'command', new AbortController().signal),
  );
  expect(greeting.pid).toBe(host.pid);
  expect((await command(({ local }) => first(local.watch({})))).clusters).toEqual([]);
  socket.close();
  host.stdin.end();
  expect(await once(host, 'exit')).toEqual([0, null]);
});

it('a command says why the background host could not start', async () => {
  await writeFile(join(home.data, 'format'), '99\n');
  await expect(hello()).rejects.toThrow(`The data folder ${home.data} was written by a newer version`);
});
