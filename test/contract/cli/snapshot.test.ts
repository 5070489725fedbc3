import { mkdtemp, readdir, readFile, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { TestHome } from '../../support/app/home';
import { startServer } from '../../support/app/served-app';
import { startCli } from '../../support/cli';
import { startCluster, type TestCluster } from '../../support/etcd/etcd';
import { putAll } from '../../support/etcd/put-all';
import { forTest, kept } from '../../support/for-test';
import { shellUser } from '../../support/shell-user';
import { TcpProxy } from '../../support/tcp-proxy';
import { until } from '../../support/until';

let cluster: TestCluster;
beforeAll(async () => {
  cluster = await startCluster({ size: 1 });
  await putAll(cluster.node('n1').clientUrl, [['/large', Buffer.alloc(1_000_000)]]);
});
afterAll(() => cluster.dispose());

it('a script saves a snapshot, and replaces a file only with --force', async () => {
  const { quorate } = await shellUser(undefined, { ETCDCTL_ENDPOINTS: cluster.endpoints.join() });
  const file = join(cluster.data, 'backup.db');
  await writeFile(file, 'yesterday');
  const refused = await quorate('snapshot', 'save', file);
  expect(refused).toMatchObject({ code: 2, stderr: expect.stringContaining('--force') });
  expect(await readFile(file, 'utf8')).toBe('yesterday');

  const saved = await quorate('snapshot', 'save', file, '--force', '--json', '--namespace', '/app/');
  const content = await readFile(file);
  expect(JSON.parse(saved.stdout)).toEqual({
    file,
    bytes: content.length,
    sha256: content.subarray(-32).toString('hex'),
    endpoint: cluster.endpoints[0],
    isCurrent: true,
  });
  expect(saved.stderr).toContain('all keys of the cluster');
  expect(content.includes('/large')).toBe(true);
  expect((await stat(file)).mode & 0o777).toBe(0o600);
});

/** Starts a backup over a link so slow that it does not end. */
async function startSlowly() {
  const home = await forTest(TestHome.make());
  const server = await startServer(home.env());
  kept({ dispose: async () => void (server.child.kill(), await server.ended) });
  const proxy = await forTest(TcpProxy.open(Number(new URL(cluster.node('n1').clientUrl).port)));
  proxy.slow({ delayMs: 0, bytesPerSecond: 10_000 });
  const folder = await mkdtemp(join(cluster.data, 'slow-'));
  const args = ['snapshot', 'save', join(folder, 'backup.db'), '--endpoints', proxy.url];
  const command = startCli(args, { env: home.env() });
  await until('the backup has begun', async () => (await readdir(folder)).length > 0);
  return { home, server, folder, command };
}

it('Ctrl+C leaves no file', { tags: ['long'] }, async () => {
  const { folder, command } = await startSlowly();
  command.child.kill('SIGINT');
  expect((await command.ended).code).toBe(130);
  expect(await readdir(folder)).toEqual([]);
});

it(
  'a killed engine leaves only a partial file, which its next start removes',
  { tags: ['long'] },
  async () => {
    const { home, server, folder, command } = await startSlowly();
    server.child.kill('SIGKILL');
    expect((await command.ended).code).toBe(2);
    expect(await readdir(folder)).toEqual([expect.stringMatching(/\.partial$/)]);

    const next = await startServer(home.env());
    kept({ dispose: async () => void (next.child.kill(), await next.ended) });
    await expect.poll(() => readdir(folder)).toEqual([]);
  },
);
