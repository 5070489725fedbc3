import { type ChildProcess, spawn } from 'node:child_process';
import { existsSync, lstatSync } from 'node:fs';
import { chmod, mkdir, mkdtemp, readdir, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { defaultTuning } from '@shared/contract/local';
import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest';
import { CLI } from '../support/cli';
import { firstEtcd, startCluster } from '../support/etcd/etcd';
import { putAll } from '../support/etcd/put-all';
import { until } from '../support/until';
import { clientOver, pageSocket, session } from './transports';

/** With the etcd of the tests. */
const path = [firstEtcd().folder, process.env['PATH'] ?? ''].join(delimiter);

let data = '';
const children: ChildProcess[] = [];

beforeEach(async () => {
  data = join(await mkdtemp(join(tmpdir(), 'quorate-process-')), 'data');
});
afterEach(async () => {
  for (const child of children.splice(0)) child.kill('SIGKILL');
  await rm(join(data, '..'), { recursive: true, force: true, maxRetries: 5 });
});

/** The built headless host, as `quorate serve` runs it. */
const host = (...args: string[]) => hostBy(process.execPath, [CLI, 'serve', ...args]);
/** No file can take a single byte. */
const hostOnFullDisk = () =>
  hostBy('sh', ['-c', 'ulimit -f 0; exec "$@"', 'sh', process.execPath, CLI, 'serve']);

function hostBy(program: string, args: readonly string[]) {
  const child = spawn(program, args, {
    env: { ...process.env, PATH: path, QUORATE_DATA: data },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  children.push(child);
  const said = { out: '', err: '' };
  child.stdout.on('data', (chunk: Buffer) => (said.out += chunk.toString()));
  child.stderr.on('data', (chunk: Buffer) => (said.err += chunk.toString()));
  const ended = new Promise<number | string | null>((end) => {
    child.once('close', (code, signal) => end(code ?? signal));
  });
  const address = () => until('it prints its address', () => /http:\S+(?=\n)/.exec(said.out)?.[0]);
  return { child, said, ended, address };
}

it('the host prints its address as one line of JSON when asked', async () => {
  const running = host('--json', '--host', 'localhost');
  await until('it prints a line', () => running.said.out.endsWith('\n'));
  const told = JSON.parse(running.said.out) as { url: string };
  const { url } = told;
  expect(told).toEqual({ url, port: Number(new URL(url).port), pid: running.child.pid, dataFolder: data });
  expect(new URL(url).hostname).toBe('127.0.0.1');
});

it('each start has another name, and the preferences of the last one', async () => {
  const first = host();
  const url = await first.address();
  expect(url).toMatch(/^http:\/\/[\w-]+\.localhost:/);
  const client = await clientOver(pageSocket(await session(url)));
  await client.settings.preferences.set({ name: 'dock', value: 'open' });
  first.child.kill();
  await first.ended;
  const next = await host().address();
  expect(new URL(next).hostname).not.toBe(new URL(url).hostname);
  const preferences = await (
    await clientOver(pageSocket(await session(next)))
  ).settings.preferences.watch({});
  expect((await preferences.next()).value).toEqual({ dock: 'open' });
});

it('a second host on the same data folder ends with 2 and says who has it and at which address; the first goes on', async () => {
  const first = host();
  const url = await first.address();
  const second = host();
  expect(await second.ended).toBe(2);
  expect(second.said.out).toBe('');
  expect(second.said.err).toContain(`process ${first.child.pid ?? 0}`);
  expect(second.said.err).toContain(data);
  expect(second.said.err).toContain(url);
  expect((await session(url)).cookie).toContain('quorate_');
});

it('prints its options with --help and ends with 0, without a data folder', async () => {
  const asked = host('--help');
  expect(await asked.ended).toBe(0);
  expect(asked.said.err).toBe('');
  for (const option of ['--port', '--host', '--terminal', '--json', '--help'])
    expect(asked.said.out).toMatch(new RegExp(`^ .*${option}\\b`, 'm'));
  await expect(stat(data)).rejects.toMatchObject({ code: 'ENOENT' });
});

it.each(['SIGINT', 'SIGTERM', 'SIGHUP'] as const)(
  '%s ends it cleanly, with a window open, and frees the folder',
  async (signal) => {
    const running = host();
    const url = await running.address();
    const socket = pageSocket(await session(url));
    await new Promise((opened) => socket.once('open', opened));
    const closed = new Promise((end) => socket.once('close', end));
    running.child.kill(signal);
    expect(await running.ended).toBe(0);
    await closed;
    expect(running.said.err).toBe('');
    expect(await readdir(join(data, 'lock'))).toEqual([]);
  },
);

it(
  'a signal says at once, and once, which clusters stop and which keep running',
  { tags: ['long'] },
  async () => {
    const running = host();
    const client = await clientOver(pageSocket(await session(await running.address())));
    const create = (name: string) =>
      client.local.create({ name, size: 1, etcdPath: null, tuning: defaultTuning, firstPort: null });
    await create('ends');
    const { cluster } = await create('stays');
    await client.local.setKeepRunning({ cluster, keep: true });
    running.child.kill('SIGINT');
    expect(await running.ended).toBe(0);
    expect(running.said.out.trimEnd().split('\n').slice(1)).toEqual([
      'Stopping Quorate and the cluster ends… Left running: the cluster stays.',
    ]);

    const next = host();
    const again = await clientOver(pageSocket(await session(await next.address())));
    await again.local.remove({ cluster, typedName: 'stays' });
  },
);

it('with a full disk it starts, keeps a second host out, and deletes a cluster', async () => {
  const first = host();
  const input = { name: 'large', size: 1, etcdPath: null, tuning: defaultTuning, firstPort: null };
  const client = await clientOver(pageSocket(await session(await first.address())));
  const { cluster } = await client.local.create(input);
  first.child.kill();
  await first.ended;

  const full = hostOnFullDisk();
  const again = await clientOver(pageSocket(await session(await full.address())));
  expect(await host().ended).toBe(2);
  await again.local.remove({ cluster, typedName: 'large' });
  expect(await readdir(join(data, 'clusters'))).toEqual([]);
  full.child.kill();
  expect(await full.ended).toBe(0);
  expect(await readdir(join(data, 'lock'))).toEqual([]);
});

it('a second signal does not interrupt the shutdown', { tags: ['long'] }, async () => {
  const running = host();
  const client = await clientOver(pageSocket(await session(await running.address())));
  await client.local.create({
    name: 'twice',
    size: 1,
    etcdPath: null,
    tuning: defaultTuning,
    firstPort: null,
  });
  running.child.kill('SIGHUP');
  running.child.kill('SIGTERM');
  expect(await running.ended).toBe(0);
});

it('the folder of a host that was killed is taken over', { tags: ['long'] }, async () => {
  const killed = host();
  await killed.address();
  killed.child.kill('SIGKILL');
  expect(await killed.ended).toBe('SIGKILL');
  expect(await readdir(join(data, 'lock'))).toHaveLength(1);
  await host().address();
});

it.each(['new', 'there before, open to all'])(
  'the data folder is its user’s alone when it was %s',
  async (kind) => {
    if (kind !== 'new') {
      await mkdir(data);
      await chmod(data, 0o755);
    }
    const running = host();
    const client = await clientOver(pageSocket(await session(await running.address())));
    const { cluster } = await client.local.create({
      name: 'private',
      size: 1,
      etcdPath: null,
      tuning: defaultTuning,
      firstPort: null,
    });
    // etcd renames files while it starts.
    for await (const { clusters } of await client.local.watch({}))
      if (clusters[0]?.nodes[0]?.state.kind === 'up') break;
    expect((await stat(data)).mode & 0o777).toBe(0o700);
    const open: string[] = [];
    for (const entry of await readdir(data, { recursive: true, withFileTypes: true })) {
      const path = join(entry.parentPath, entry.name);
      // The app may be saving the cluster's record, which renames a file.
      const mode = lstatSync(path, { throwIfNoEntry: false })?.mode ?? 0;
      // etcd makes its socket itself, and nobody else gets to it.
      if (!entry.isSymbolicLink() && !entry.isSocket() && (mode & 0o077) !== 0)
        open.push(`${path} ${mode.toString(8)}`);
    }
    expect(open).toEqual([]);
    await client.local.remove({ cluster, typedName: 'private' });
  },
);

it.each([
  ['--port', 'x'],
  ['--port', '70000'],
  ['--host', 'example.org'],
  ['--prot', '1'],
])('a wrong command line, %s %s, ends with 2 and says how it is used', async (...args) => {
  const refused = host(...args);
  expect(await refused.ended).toBe(2);
  expect(refused.said.err).toContain(args[1] === '1' ? '--prot' : `'${args[1]}'`);
  expect(refused.said.err).toContain('quorate serve --help');
});

it('a port that is taken is said, and the folder is free again', { tags: ['long'] }, async () => {
  const first = host('--host', 'localhost');
  const { port } = new URL(await first.address());
  data = join(data, 'other');
  const second = host('--port', port);
  expect(await second.ended).toBe(2);
  expect(second.said.err).toContain(`Port ${port} is in use`);
  expect(await readdir(join(data, 'lock'))).toEqual([]);
  data = join(data, '..');
});

/** Each schema refers to the next and compiles a pattern of its own, until the stack is full. */
const chain = Array.from({ length: 1500 }, (_, at) => ({
  allOf: [{ pattern: `${'(?:a'.repeat(20)}${at}${')*'.repeat(20)}` }, { $ref: `#/$defs/${(at + 1) % 1500}` }],
}));

it.each([
  ['a long chain of references', { $ref: '#/$defs/0' }, Object.fromEntries(chain.entries())],
  ['thousands of nested groups', { pattern: '(?:a'.repeat(20_000) + ')*'.repeat(20_000) }, {}],
  ['a pattern that takes minutes to compile', { pattern: `[${'\\p{L}\\P{Lu}'.repeat(50_000)}]` }, {}],
])(
  'a schema with %s neither ends nor freezes the engine',
  { tags: ['long'], timeout: 30_000 },
  async (_what, a, $defs) => {
    const cluster = await startCluster({ size: 1 });
    onTestFinished(() => cluster.dispose());
    await putAll(cluster.endpoints[0] ?? '', [['app/$schema', JSON.stringify({ properties: { a }, $defs })]]);
    const client = await clientOver(pageSocket(await session(await host().address())));
    const tls = { ca: null, certificate: null, key: null, serverName: null, skipVerify: false };
    const { id } = await client.connections.save({
      id: null,
      draft: {
        name: 'a',
        colour: 'teal',
        endpoints: [...cluster.endpoints],
        user: null,
        password: null,
        tls,
      },
    });
    const connection = { kind: 'remote', id } as const;
    let clusterId = '';
    for await (const state of await client.patterns.watch({
      connection,
      site: { pattern: 'config', prefix: 'app/' },
    })) {
      clusterId = state.clusterId;
      if (state.status === 'live') break;
    }
    const change = (name: string, value: string) =>
      client.patterns.change({
        connection,
        prefix: 'app/',
        clusterId,
        edits: [{ name, value, modRevision: '0' }],
      });

    let outcome: unknown;
    void change('a', 'x')
      .catch((error: unknown) => error)
      .then((result) => (outcome = result));
    while (outcome === undefined) await client.app.hello(undefined, { signal: AbortSignal.timeout(3000) });
    expect(outcome).toMatchObject({ code: expect.stringMatching(/^SCHEMA_/) as unknown });
    await expect(change('$schema', '{')).rejects.toMatchObject({ code: 'SCHEMA_UNUSABLE' });
    expect(await change('$schema', '{"required":["é"]}')).toMatchObject({ kind: 'invalid' });
  },
);

it('the host deletes what a crash has left in its data folder, and none of the user’s files', async () => {
  const own = [
    'certificates/202612011200-ca.key',
    'clusters/.deleted-mine/a',
    'etcd/.staging-prod/a',
    'terminal/src/main.c',
    'lock/package.json',
    'lock/notes.tmp',
  ];
  const all = [...own, 'terminal/0b8e7d0c-5d54-4c1b-9d0a-3f6c1e2a7b90/endpoints'];
  for (const name of all) {
    await mkdir(dirname(join(data, name)), { recursive: true });
    await writeFile(join(data, name), '');
  }
  const running = host('--host', 'localhost');
  await running.address();
  running.child.kill('SIGTERM');
  await running.ended;
  expect(all.filter((name) => existsSync(join(data, name)))).toEqual(own);
});
