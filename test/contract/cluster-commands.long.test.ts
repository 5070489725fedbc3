import { once } from 'node:events';
import { readdir, rm } from 'node:fs/promises';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { startServer } from '../support/app/served-app';
import { startCli } from '../support/cli';
import { firstEtcd } from '../support/etcd/etcd';
import { forTest } from '../support/for-test';
import { ReleaseServer } from '../support/release-server';
import { shellUser } from '../support/shell-user';
import { until } from '../support/until';

const rolesOf = ({ members }: { members: readonly { role: string }[] }) =>
  members.map(({ role }) => role).sort();
const WHOLE = ['follower', 'follower', 'leader'];

it('each fault returns with its outcome, and its undoing with a whole cluster', async () => {
  const { quorate, json } = await shellUser();
  let now = await json('up');
  for (const [fault, ...undo] of [
    ['kill', 'start', 'leader'],
    ['pause', 'resume', 'leader'],
    ['stop', 'start', 'leader'],
    ['cut-off', 'heal'],
    ['split', 'heal'],
  ] as const) {
    const hit = await json(fault, 'leader');
    expect(hit, fault).toMatchObject({
      hasQuorum: true,
      headline: { kind: 'elected', lost: { node: now.leader } },
    });
    expect(hit.leader, fault).not.toBe(now.leader);
    now = await json(...undo);
    expect(rolesOf(now), fault).toEqual(WHOLE);
  }
  expect((await json('split')).faults).toEqual([{ kind: 'split', groups: [['n1'], ['n2', 'n3']] }]);
  await quorate('heal');

  expect((await quorate('split', 'n1', 'n2')).code).toBe(0);
  const apart = await quorate('status');
  expect(apart.code).toBe(1);
  expect(apart.stdout).toContain('heal the links');
  await quorate('heal');

  const { node } = await json('kill', 'follower');
  expect(await quorate('kill', node)).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('is not running'),
  });
  const lost = await quorate('kill', 'follower');
  expect(lost).toMatchObject({ code: 0, stdout: expect.stringContaining('no quorum') });
  expect((await quorate('status')).code).toBe(1);
  expect(rolesOf(await json('up'))).toEqual(WHOLE);
}, 180_000);

it('up is harmless twice, starts a stopped cluster with its data, and refuses flags that contradict it', async () => {
  const { quorate, json, sh } = await shellUser();
  const [first, second] = await Promise.all([json('up', '--nodes', '1'), json('up', '--nodes', '1')]);
  expect(second.endpoints).toEqual(first.endpoints);
  expect(await json('up')).toMatchObject({ endpoints: first.endpoints, term: first.term });
  await sh('eval "$(quorate env)"; etcdctl put a kept');

  expect((await quorate('down')).stdout).toBe('Stopped default. Its data is kept.\n');
  expect((await quorate('status')).code).toBe(1);
  expect((await quorate('env')).stderr).toContain('quorate up --name default');
  for (const [flag, value, said] of [
    ['--nodes', '3', 'has 1 node, not 3'],
    ['--etcd', '3.3', 'not 3.3'],
  ] as const)
    expect(await quorate('up', flag, value)).toMatchObject({
      code: 2,
      stderr: expect.stringContaining(said),
    });
  expect((await json('ls')).clusters).toMatchObject([{ name: 'default', running: 0 }]);

  const minor = firstEtcd().version.replace(/\.\d+$/, '');
  expect((await quorate('up', '--etcd', minor)).stdout).toContain('default is up: 1 node');
  expect(await sh('eval "$(quorate env)"; etcdctl get a --print-value-only')).toBe('kept\n');
}, 120_000);

it('among several clusters, a name or the shell says which one is meant', async () => {
  const { quorate, sh } = await shellUser();
  for (const name of ['a', 'b']) await quorate('up', '--nodes', '1', '--name', name);
  expect((await quorate('ls')).stdout).toMatch(/^NAME +STATE +ETCD +ENDPOINTS\na +running .*\nb +running /);
  expect((await quorate('down')).stderr).toBe(
    'Several clusters could be meant: a, b.\nName one with --name.\n',
  );
  const said = await sh(`eval "$(quorate env --name b)"
    quorate status; quorate status --name a; quorate down
    quorate kill leader 2>&1 || true
    quorate down --delete
    quorate down --delete 2>&1 || true
    eval "$(quorate env)"; quorate status --json`);
  expect(said).toMatch(
    /^b: [^]*^a: [^]*^Stopped b[^]*“b” is not running[^]*^Deleted b[^]*another cluster than “a”[^]*"name":"a"/m,
  );
}, 120_000);

it('down keeps a node that runs on deleted files, unless it is forced', async () => {
  const { quorate, json } = await shellUser();
  await quorate('up', '--nodes', '1');
  const [{ folder } = { folder: '' }] = (await json('ls')).clusters;
  await quorate('pause', 'n1');
  await rm(join(folder, 'n1', 'data'), { recursive: true });
  await until('the loss is seen', async () => (await quorate('status')).stdout.includes('was deleted'));
  for (const args of [['down'], ['kill', 'n1']])
    expect(await quorate(...args)).toMatchObject({ code: 2, stderr: expect.stringContaining('--force') });
  expect((await quorate('down', '--force')).code).toBe(0);
}, 120_000);

it('up downloads an etcd that is missing, and says why when it cannot', async () => {
  const server = await forTest(ReleaseServer.start({ etcd: firstEtcd(), fault: 'no-release' }));
  const { home, quorate, json, onTerminal } = await shellUser([], {
    QUORATE_RELEASE_BASE: server.base,
    PATH: '/nowhere',
  });
  const args = ['up', '--nodes', '1', '--etcd', server.version];
  expect(await quorate(...args)).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('its path with --etcd'),
  });

  server.fault = 'slow';
  const { screen, type, ended } = onTerminal(...args);
  await until('it shows its progress', () => (server.release(), /B of [\d.]+\sMiB/.test(screen())));
  type('\x03');
  expect(await ended).toBe(130);
  expect((await json('ls')).clusters).toEqual([]);

  server.fault = 'none';
  expect(await quorate(...args)).toMatchObject({
    code: 0,
    stderr: `Downloading etcd ${server.version} from ${new URL(server.base).host}.\n`,
  });
  expect(await readdir(join(home.data, 'etcd'))).toEqual([server.version]);
}, 120_000);

it('up takes an etcd by its path, and keeps it without a setting', async () => {
  const { home, quorate, json } = await shellUser([], { PATH: '/nowhere' });
  const { folder, version } = firstEtcd();
  expect((await quorate('up', '--etcd', join(home.folder, 'none'))).code).toBe(2);
  expect(await json('up', '--nodes', '1', '--etcd', folder)).toMatchObject({ version });
  await quorate('down');
  expect((await quorate('up', '--etcd', join(folder, 'etcd'))).code).toBe(0);
  expect(await readdir(home.data)).not.toContain('settings.json');
}, 120_000);

it('logs prints a stopped node, and follows a running one into the engine of a window', async () => {
  const { home, env, quorate } = await shellUser();
  await quorate('up', '--nodes', '1');
  await quorate('down');
  const before = (await quorate('logs', 'n1', '--json')).stdout.trimEnd().split('\n');
  expect(JSON.parse(before[0] ?? '')).toMatchObject({ node: 'n1', msg: expect.any(String) });
  expect((await quorate('logs', 'n1', '--json', '--tail', '2')).stdout).toBe(
    `${before.slice(-2).join('\n')}\n`,
  );

  expect((await quorate('logs', 'n1')).stdout.trimEnd().split('\n')).toEqual(before);

  await quorate('up');
  const { child, said, ended } = startCli(['logs', '--follow'], { env });
  const wins = () => said.stdout.match(/"msg": "\w+ became leader/g)?.length;
  await until('both runs are printed', () => wins() === 2);
  const window = await startServer(home.env(), []);
  home.closeAtEnd({ close: () => (window.child.kill(), window.ended) });
  await quorate('kill', 'n1');
  await quorate('start', 'n1');
  await until('the third run is printed', () => (wins() ?? 0) >= 3);
  child.kill('SIGINT');
  expect((await ended).code).toBe(130);
  expect(wins()).toBe(3);
}, 120_000);

it('“up” says which nodes it leaves running when a port is taken', async () => {
  const { quorate, json } = await shellUser();
  const [first = ''] = (await json('up')).endpoints;
  await quorate('down');
  const other = createServer((socket) => socket.destroy()).listen(Number(new URL(first).port), '127.0.0.1');
  onTestFinished(() => void other.close());
  await once(other, 'listening');
  const { code, stderr } = await quorate('up');
  expect(code).toBe(2);
  expect(stderr).toMatch(/is in use.*quorate open.*still has 2 nodes running.*quorate down/s);
});

it('“up” says that its nodes go on after Ctrl+C', async () => {
  const { onTerminal } = await shellUser();
  const up = onTerminal('up');
  await until('the cluster starts', () => up.screen().includes('Starting default'));
  up.type('\x03');
  expect(await up.ended).toBe(130);
  expect(up.screen()).toContain('quorate down --name default');
});
