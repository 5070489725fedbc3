import { readFile, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { runCli } from '../../support/cli';
import { startCluster, type TestCluster } from '../../support/etcd/etcd';
import { putAll } from '../../support/etcd/put-all';
import { shellUser } from '../../support/shell-user';
import { until } from '../../support/until';

let cluster: TestCluster;
beforeAll(async () => {
  cluster = await startCluster({ size: 1 });
});
afterAll(() => cluster.dispose());

const put = (pairs: Record<string, string>) => putAll(cluster.endpoints[0] ?? '', Object.entries(pairs));
const stored = async (prefix: string) =>
  (await cluster.etcdctl(['get', '--prefix', prefix])).replaceAll('\n', ' ').trim();
const user = () => shellUser(undefined, { ETCDCTL_ENDPOINTS: cluster.endpoints.join() });

it('a script exports a prefix, sees how it has changed, and brings it back', async () => {
  const { quorate } = await user();
  const file = join(cluster.data, 'app.jsonl');
  await put({ '/app/a': '1', '/app/b': '2', '/app/password': 'old' });
  expect(await quorate('export', '/app/', '-o', file, '--secrets', 'include')).toMatchObject({
    code: 0,
    stderr: '',
  });
  expect((await stat(file)).mode & 0o077).toBe(0);

  await put({ '/app/b': '3', '/app/c': '4', '/app/password': 'new' });
  expect(await quorate('diff', file, '/app/')).toEqual({
    code: 1,
    stdout: [
      '~ /app/b\n    - 2\n    + 3',
      '+ /app/c\n    + 4',
      '~ /app/password\n    (a secret differs; --show-secrets prints it)\n',
    ].join('\n'),
    stderr: '1 added, 2 changed, 0 removed, 1 equal\n',
  });

  const refused = await quorate('import', file, '--prune');
  expect(refused.code).toBe(2);
  expect(refused.stderr).toContain('--yes');
  const imported = await quorate('import', file, '--prune', '--yes', '--json');
  expect(JSON.parse(imported.stdout)).toMatchObject({ changed: 2, removed: 1, equal: 1, written: 3 });
  expect(await stored('/app/')).toBe('/app/a 1 /app/b 2 /app/password old');
});

it('keys go through pipes, and secrets only when asked', { tags: ['long'] }, async () => {
  const { quorate, env } = await user();
  await put({ '/pipe/a': '1', '/pipe/token': 'hunter2' });
  const refused = await quorate('export', '/pipe/');
  expect(refused).toMatchObject({ code: 2, stdout: '' });
  expect(refused.stderr).toContain('/pipe/token');

  const importOf = async (secrets: string) => {
    const input = (await quorate('export', '/pipe/', '--secrets', secrets)).stdout;
    return runCli(['import', '-', '--prefix', '/piped/', '--yes'], { env, input });
  };
  expect((await importOf('mask')).code).toBe(2);
  expect(await stored('/piped/')).toBe('');
  expect((await importOf('include')).code).toBe(0);
  expect(await stored('/piped/')).toBe('/piped/a 1 /piped/token hunter2');
});

it('a file without a prefix is put under one, and prunes nothing else', { tags: ['long'] }, async () => {
  const { quorate } = await user();
  const file = join(cluster.data, '.env');
  await writeFile(file, 'PORT=0080\n');
  await put({ '/env/OLD': '1', '/outside': '1' });
  expect((await quorate('import', file, '--yes')).stderr).toContain('--prefix');
  const csv = join(cluster.data, 'env.csv');
  await quorate('export', '/env/', '-o', csv);
  expect((await quorate('import', csv, '--prune', '--yes')).stderr).toContain('--prefix');
  const elsewhere = ['import', csv, '--prefix', '/live/', '--dry-run'];
  expect((await quorate(...elsewhere)).stderr).toContain('--from /env/');
  expect((await quorate(...elsewhere, '--from', '/env/')).stdout).toContain('+ /live/OLD\n');
  expect((await quorate('import', file, '--prefix', '/env/', '--prune', '--dry-run')).stdout).toBe(
    '- /env/OLD\n+ /env/PORT\n1 added, 0 changed, 1 removed, 0 equal\n',
  );
  expect(await stored('/env/')).toBe('/env/OLD 1');
  await quorate('copy', file, '/env/', '--prune', '--yes');
  expect([await stored('/env/'), await stored('/outside')]).toEqual(['/env/PORT 0080', '/outside 1']);
});

it('keys are copied to another cluster, and back from an earlier revision', { tags: ['long'] }, async () => {
  const { quorate } = await user();
  const [, lease = ''] = (await cluster.etcdctl(['lease', 'grant', '600'])).split(' ');
  await cluster.etcdctl(['put', '/copy/a', '1', `--lease=${lease}`]);
  const file = join(cluster.data, 'copy.yaml');
  const { revision } = JSON.parse((await quorate('copy', '/copy/', file, '--json')).stdout) as {
    revision: string;
  };
  expect(await readFile(file, 'utf8')).toContain('a:');
  await put({ '/copy/a': '2', '/copy/b': '3' });
  await quorate('up', '--name', 'other', '--nodes', '1');
  expect((await quorate('copy', '/copy/', 'other:/there/', '--yes')).code).toBe(0);
  expect((await quorate('diff', '/copy/', 'other:/there/')).code).toBe(0);
  expect((await quorate('diff', `/copy/@${revision}`, file)).code).toBe(0);
  expect((await quorate('diff', file, file)).code).toBe(0);
  await quorate('copy', `/copy/@${revision}`, '/copy/', '--prune', '--yes');
  expect(await stored('/copy/')).toBe('/copy/a 1');
  expect(await cluster.etcdctl(['lease', 'timetolive', lease, '--keys'])).toContain('/copy/a');
});

it('a diff decodes a binary value, and hides the secret in it', { tags: ['long'] }, async () => {
  const { quorate } = await user();
  await putAll(cluster.endpoints[0] ?? '', [['/zipped/a', gzipSync('{"port":80,"password":"hunter2"}')]]);
  const diff = async (...flags: string[]) => (await quorate('diff', '/none/', '/zipped/', ...flags)).stdout;
  expect(await diff()).toMatch(/"port":80,"password":"?••••••••/);
  expect(await diff('--json')).toContain('"isMasked":true');
  expect(await diff('--show-secrets')).toContain('hunter2');
});

it('on a terminal, a write shows its keys and asks', { tags: ['long'] }, async () => {
  const { onTerminal } = await user();
  await put({ '/ask/a': '1' });
  for (const [answer, code, keys] of [
    ['', 2, ''],
    ['y', 0, '/asked/a 1'],
  ] as const) {
    const { screen, type, ended } = onTerminal('copy', '/ask/', '/asked/');
    await until(screen, () => screen().includes('[y/N]'));
    expect(screen()).toContain('+ /asked/a');
    type(`${answer}\r`);
    expect([await ended, await stored('/asked/')]).toEqual([code, keys]);
  }
});

it('export, diff and copy read a snapshot file, and import says how', async () => {
  const { quorate } = await user();
  const file = join(cluster.data, 'night.db');
  await put({ '/night/a': '1', '/night/b': '2' });
  await cluster.etcdctl(['snapshot', 'save', file]);
  await put({ '/night/a': 'broken' });
  const exported = await quorate('export', `${file}:/night/`, '--format', 'json', '--secrets', 'include');
  expect(exported.stdout).toContain('"1"');
  expect(await quorate('diff', `${file}:/night/`, '/night/', '--keys-only')).toMatchObject({
    code: 1,
    stdout: '~ /night/a\n',
  });
  expect((await quorate('import', file)).stderr).toContain('is a snapshot');
  expect((await quorate('copy', '/night/', `${file}:/night/`, '--yes')).stderr).toContain(
    'cannot be written',
  );
  expect(await quorate('copy', `${file}:/night/`, '/night/', '--yes')).toMatchObject({ code: 0 });
  expect(await stored('/night/')).toBe('/night/a 1 /night/b 2');
});
