import { delimiter, resolve } from 'node:path';
import { expect, it } from 'vitest';
import { withEngine } from '../../../src-main/control/client';
import { runCli } from '../../support/cli';
import { draftOf } from '../../support/connection-draft';
import { startCluster } from '../../support/etcd/etcd';
import { forTest, kept } from '../../support/for-test';
import { startRouteProxy } from '../../support/routes/proxy-servers';
import { TestSshd } from '../../support/routes/sshd';
import { StandIns } from '../../support/routes/stand-ins';
import { shellUser } from '../../support/shell-user';
import { until } from '../../support/until';

async function clusterWithKeys() {
  const cluster = await forTest(startCluster({ size: 1 }));
  await cluster.etcdctl(['put', '/app/inside', 'yes']);
  await cluster.etcdctl(['put', '/outside', 'no']);
  return cluster;
}

it('--ssh and --namespace reach a cluster through the system’s ssh, and see only the namespace', async () => {
  const { env } = await shellUser();
  const [cluster, sshd] = await Promise.all([clusterWithKeys(), forTest(TestSshd.start())]);
  const standIns = kept(new StandIns());
  standIns.configureSsh([
    'Host gate',
    'HostName 127.0.0.1',
    `Port ${sshd.port}`,
    `IdentityFile ${sshd.keyFile}`,
  ]);
  sshd.trustIn(standIns.folder);
  const flags = ['--ssh', 'gate', '--endpoints', cluster.endpoints.join(), '--namespace', '/app'];
  const PATH = [standIns.folder, env['PATH']].join(delimiter);
  const { code, stdout } = await runCli(['export', '', ...flags], { env: { ...env, PATH } });
  expect([code, stdout.includes('"/inside"'), stdout.includes('outside')]).toEqual([0, true, false]);
  expect(sshd.log).toContain('Accepted publickey');
}, 120_000);

it('a saved connection works by name through its proxy, whose password the command asks for if it was not kept', async () => {
  const { home, quorate, onTerminal } = await shellUser();
  const login = { user: 'ann', password: 'open-sesame' };
  const [cluster, proxy] = await Promise.all([clusterWithKeys(), forTest(startRouteProxy('socks5', login))]);
  const draft = draftOf(cluster.endpoints, { name: 'prod', route: proxy.route, namespace: '/app' });
  await withEngine(
    async ({ connections }) => {
      await connections.save({ id: null, draft: { ...draft, name: 'kept', secrets: proxy.secrets } });
      await connections.save({ id: null, draft });
      expect((await quorate('export', '', '--connection', 'kept')).stdout).toContain('"/inside"');
    },
    { dataFolder: home.data, build: resolve('out') },
  );

  expect(await quorate('status', '--connection', 'prod')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('needs the password for 127.0.0.1'),
  });
  const terminal = onTerminal('status', '--connection', 'prod');
  await until('the question', () => terminal.screen().includes('Enter the password for 127.0.0.1'));
  terminal.type(`${login.password}\r`);
  expect(await terminal.ended).toBe(0);
  expect(terminal.screen()).not.toContain(login.password);
}, 120_000);
