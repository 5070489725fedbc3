import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { systemTls } from '../../../src-main/etcd/tls/security';
import { openAccess } from '../../support/access';
import { etcdFolders, startCluster } from '../../support/etcd/etcd';
import { enableAuth, startTlsCluster } from '../../support/etcd/secured';
import { forTest } from '../../support/for-test';

describe.each(etcdFolders())("the connection's own access in etcd $version", ({ folder }) => {
  const start = () => forTest(startCluster({ folder, size: 1, flags: ['--bcrypt-cost=4'] }));
  const names = (named: readonly { name: string }[]) => named.map(({ name }) => name);

  it('it goes on working when authentication is turned on, its password changes, and it is turned off and on', async () => {
    const cluster = await start();
    const { access, connection, accounts, read } = await openAccess({ endpoints: cluster.endpoints });
    expect(await accounts()).toMatchObject({ isAuthEnabled: false, self: null, users: [] });

    await access.enableAuth({ connection, rootPassword: 'first' });
    await read();
    expect(await accounts()).toMatchObject({ isAuthEnabled: true, self: 'root', isComplete: true });
    await expect(cluster.etcdctl(['get', 'a'])).rejects.toThrow('user name is empty');

    await access.setPassword({ connection, user: 'root', password: 'second' });
    await read();
    await cluster.etcdctl(['--user=root:second', 'get', 'a']);

    await access.disableAuth({ connection });
    await read();
    expect(await accounts()).toMatchObject({ isAuthEnabled: false });
    await cluster.etcdctl(['get', 'a']);

    await access.enableAuth({ connection, rootPassword: null });
    await read();
    expect(await accounts()).toMatchObject({ isAuthEnabled: true, users: [{ name: 'root' }] });
  });

  it.each([
    ['a wrong password', 'root:right'],
    ['a root who has no password', 'root --no-password'],
  ])('authentication is off again after %s', async (_, root) => {
    const cluster = await start();
    await cluster.etcdctl(['user', 'add', ...root.split(' ')]);
    const { access, connection, accounts, read } = await openAccess({ endpoints: cluster.endpoints });
    await expect(access.enableAuth({ connection, rootPassword: 'wrong' })).rejects.toMatchObject({
      code: 'AUTH_TURNED_BACK',
    });
    await read();
    expect(await cluster.etcdctl(['user', 'list'])).toBe('root\n');
    expect(await accounts()).toMatchObject({ isAuthEnabled: false, self: null, roles: [] });
  });

  it('its user is not deleted, and gives up the role root only knowingly', async () => {
    const cluster = await start();
    await enableAuth(cluster);
    await cluster.etcdctl(['--user=root:secret', 'user', 'grant-role', 'alice', 'root']);
    const user = { name: 'alice', password: 'wonder land' };
    const { access, connection, accounts } = await openAccess({ endpoints: cluster.endpoints, user });

    await access.addUser({ connection, user: 'cert', password: null, roles: [] });
    await expect(access.setPassword({ connection, user: 'cert', password: 'x' })).rejects.toMatchObject({
      code: 'USER_WITHOUT_PASSWORD',
    });
    await expect(access.deleteUser({ connection, user: 'alice' })).rejects.toMatchObject({
      code: 'OWN_USER',
    });
    const ownRoot = { connection, user: 'alice', role: 'root' };
    await expect(access.revokeRole(ownRoot)).rejects.toMatchObject({ code: 'OWN_ROOT_ROLE' });
    expect(names((await accounts()).users)).toEqual(['alice', 'cert', 'root']);

    await access.revokeRole({ ...ownRoot, givesUpRoot: true });
    const { isComplete, users, roles } = await accounts();
    expect([isComplete, names(users), names(roles)]).toEqual([false, ['alice'], ['alices']]);
  });
});

it('a connection by certificate stays its user when authentication is turned on, if that has the role root', async () => {
  const files = await mkdtemp(join(tmpdir(), 'quorate-access-'));
  onTestFinished(() => rm(files, { recursive: true }));
  const { cluster, endpoint, ca, client } = await startTlsCluster(files);
  onTestFinished(() => cluster.dispose());
  const tls = { ...systemTls, ca, certificate: client.certificate, key: client.key };
  const { access, connection, accounts, read } = await openAccess({ endpoints: [endpoint], tls });
  for (const user of ['root', 'somebody'])
    await access.addUser({ connection, user, password: null, roles: [] });

  const enable = () => access.enableAuth({ connection, rootPassword: null });
  await expect(enable()).rejects.toMatchObject({ code: 'AUTH_TURNED_BACK' });
  await access.grantRole({ connection, user: 'somebody', role: 'root' });
  expect(await accounts()).toMatchObject({ isAuthEnabled: false });
  await enable();
  await read();
  expect(await accounts()).toMatchObject({ isAuthEnabled: true, self: 'somebody' });
});
