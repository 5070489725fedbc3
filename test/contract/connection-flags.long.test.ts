import { resolve } from 'node:path';
import { expect, it } from 'vitest';
import { withEngine } from '../../src-main/control/client';
import { runCli } from '../support/cli';
import { startCluster } from '../support/etcd/etcd';
import { enableAuth, startTlsCluster } from '../support/etcd/secured';
import { forTest, kept } from '../support/for-test';
import { freePorts } from '../support/ports';
import { shellUser } from '../support/shell-user';
import { until } from '../support/until';

it('status and env take etcdctl’s flags and variables for TLS', async () => {
  const { home, env, quorate, json, sh } = await shellUser();
  const { cluster, endpoint, ca, client } = await startTlsCluster(home.folder);
  kept(cluster);
  const pair = ['--cert', client.certificate, '--key', client.key];
  const flags = ['--endpoints', endpoint.replace('https://', ''), '--cacert', ca, ...pair];
  expect(await json('status', ...flags)).toMatchObject({ endpoints: [endpoint], hasQuorum: true });
  expect((await quorate('status', '--endpoints', endpoint, '--insecure-skip-tls-verify', ...pair)).code).toBe(
    0,
  );
  const untrusted = await quorate('status', '--json', '--endpoints', endpoint, ...pair);
  expect(untrusted).toMatchObject({ code: 2, stderr: expect.stringContaining('CERTIFICATE_UNTRUSTED') });
  const said = await sh(`eval "$(quorate env ${flags.join(' ')})"; etcdctl put a b; quorate status`);
  expect(said).toMatch(/^OK\n.* leads \(term \d+\)/);
  expect(await json('ls')).toMatchObject({ connections: [] });

  const [port = 0] = await freePorts(1);
  const dead = await runCli(['status'], { env: { ...env, ETCDCTL_ENDPOINTS: `127.0.0.1:${port}` } });
  expect(dead).toMatchObject({ code: 1, stdout: expect.stringContaining(`127.0.0.1:${port}`) });
}, 120_000);

it('a password comes from a flag, a variable, the engine or the terminal, and env prints no saved one', async () => {
  const { home, env, quorate, onTerminal } = await shellUser();
  const cluster = await forTest(startCluster({ size: 1 }));
  await enableAuth(cluster);
  const tls = { ca: null, certificate: null, key: null, serverName: null, skipVerify: false };
  const { endpoints } = cluster;
  const draft = { name: 'prod', colour: 'red', endpoints, user: 'root', password: 'secret', tls } as const;
  await withEngine(
    async ({ connections }) => {
      const { id } = await connections.save({ id: null, draft });
      expect((await quorate('status', '--connection', 'prod')).code).toBe(0);
      const { stdout } = await quorate('env', '--connection', 'prod');
      expect(stdout).toContain("export ETCDCTL_USER='root';");
      expect(stdout).not.toContain('secret');
      await connections.remove({ id });
      await connections.save({ id: null, draft: { ...draft, password: null } });
    },
    { dataFolder: home.data, build: resolve('out') },
  );

  const prod = ['status', '--connection', 'prod'];
  expect(await quorate(...prod)).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('ETCDCTL_PASSWORD'),
  });
  expect((await runCli(prod, { env: { ...env, ETCDCTL_PASSWORD: 'secret' } })).code).toBe(0);
  expect((await quorate('status', '--endpoints', endpoints.join(), '--user', 'root:secret')).code).toBe(0);
  expect(await quorate(...prod, '--password', 'wrong')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('is wrong'),
  });

  for (const [typed, code] of [
    ['secret\r', 0],
    ['secr\x03', 130],
    ['\x04', 2],
  ] as const) {
    const { screen, type, ended } = onTerminal(...prod);
    await until('it asks', () => screen().includes('Password of root: '));
    type(typed);
    expect(await ended, screen()).toBe(code);
    expect(screen()).not.toContain('secr');
  }
}, 120_000);
