import { resolve } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { withEngine } from '../../../src-main/control/client';
import { systemTls } from '../../../src-main/etcd/tls/security';
import { startCluster } from '../../support/etcd/etcd';
import { shellUser } from '../../support/shell-user';
import { until } from '../../support/until';

async function guardedUser() {
  const cluster = await startCluster({ size: 1 });
  onTestFinished(() => cluster.dispose());
  await cluster.etcdctl(['put', '/from/a', '1']);
  const user = await shellUser();
  const settings = {
    colour: 'red',
    endpoints: cluster.endpoints,
    tls: systemTls,
    user: null,
    password: null,
  } as const;
  await withEngine(
    async ({ connections }) => {
      for (const access of ['read-only', 'confirm'] as const)
        await connections.save({ id: null, draft: { ...settings, name: access, access, namespace: '' } });
    },
    { dataFolder: user.env.QUORATE_DATA, build: resolve('out') },
  );
  return { ...user, copied: () => cluster.etcdctl(['get', '--prefix', '/to/']) };
}

it('a copy is refused by a read-only connection, and confirmed by --yes on a confirming one', async () => {
  const { quorate, copied } = await guardedUser();
  const copy = (name: string, ...flags: string[]) =>
    quorate('copy', '/from/', '/to/', '--connection', name, ...flags);
  expect((await copy('read-only', '--yes', '--json')).stderr).toContain('READ_ONLY');
  expect((await copy('read-only', '--yes', '--json', '--user', 'ann:pw')).stderr).toContain('READ_ONLY');
  expect((await copy('confirm', '--json')).stderr).toContain('NOT_CONFIRMED');
  expect(await copied()).toBe('');
  expect(await copy('confirm', '--yes')).toMatchObject({ code: 0 });
  expect(await copied()).toBe('/to/a\n1\n');
});

it('env prints the variables of a guarded connection only after a yes', async () => {
  const { quorate, onTerminal } = await guardedUser();
  const env = ['env', '--connection', 'read-only'];
  expect(await quorate(...env)).toMatchObject({
    code: 2,
    stdout: '',
    stderr: expect.stringContaining('--yes'),
  });
  expect((await quorate(...env, '--yes')).stdout).toContain('ETCDCTL_ENDPOINTS');
  const asked = onTerminal(...env);
  await until('it asks', () => asked.screen().includes('[y/N]'));
  expect(asked.screen()).not.toContain('ETCDCTL_ENDPOINTS');
  asked.type('y\r');
  expect(await asked.ended).toBe(0);
  expect(asked.screen()).toContain('ETCDCTL_ENDPOINTS');
});
