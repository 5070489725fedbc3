import { execFileSync } from 'node:child_process';
import { delimiter } from 'node:path';
import { prefixEnd, toText } from '@shared/bytes';
import type { Permission } from '@shared/contract/access';
import { describe, expect, it } from 'vitest';
import { openAccess } from '../../support/access';
import { cleanEnv } from '../../support/etcd/clean-env';
import { etcdFolders, startCluster, type TestCluster } from '../../support/etcd/etcd';
import { enableAuth } from '../../support/etcd/secured';
import { forTest } from '../../support/for-test';

const bytes = (text: string) => new TextEncoder().encode(text);
const span = (key: string, end = '') => ({ key: bytes(key), rangeEnd: bytes(end) });
const prefix = (key: string) => ({ key: bytes(key), rangeEnd: prefixEnd(bytes(key)) });
const shown = ({ access, key, rangeEnd }: Permission) =>
  `${access} ${toText(key)} ${toText(rangeEnd)}`.trim();

const works = (call: Promise<unknown>) =>
  call.then(
    () => true,
    (error: unknown) => {
      expect(String(error)).toContain('permission denied');
      return false;
    },
  );

describe.each(etcdFolders())('users and roles in etcd $version', ({ folder }) => {
  const start = () => forTest(startCluster({ folder, size: 1, flags: ['--bcrypt-cost=4'] }));

  /** Runs a script of bash in which etcdctl is the cluster's. */
  function bash(script: string, env: Record<string, string> = {}): string {
    const PATH = [folder, process.env['PATH']].join(delimiter);
    return execFileSync('bash', ['-ec', script], { env: { ...cleanEnv(), PATH, ...env }, encoding: 'utf8' });
  }
  const roleOf = async (cluster: TestCluster, role: string) =>
    (JSON.parse(await cluster.etcdctl(['role', 'get', role, '-w', 'json'])) as { perm?: unknown[] }).perm;

  it('the logged etcdctl commands grant and revoke the same permissions as Quorate', async () => {
    const cluster = await start();
    const { access, connection, accounts, commands } = await openAccess({ endpoints: cluster.endpoints });
    const granted: Permission[] = [
      { access: 'read', ...span('\0', '\0') },
      { access: 'write', ...span('/a key') },
      { access: 'readwrite', ...prefix('/b/') },
      { access: 'read', ...span('/c', '/f') },
      { access: 'write', ...span('/x', '\0') },
    ];
    await access.addRole({ connection, role: 'ours' });
    for (const permission of granted) await access.grantPermission({ connection, role: 'ours', permission });
    const runAgain = (lines: string[]) =>
      bash(lines.join('\n').replaceAll('ours', 'theirs'), { ETCDCTL_ENDPOINTS: cluster.endpoints.join(',') });
    const granting = await commands();
    runAgain(granting);
    expect(await roleOf(cluster, 'theirs')).toEqual(await roleOf(cluster, 'ours'));

    await access.refresh({ connection });
    const { roles } = await accounts();
    expect(roles.map(({ permissions }) => permissions.map(shown))).toEqual([
      granted.map(shown),
      granted.map(shown),
    ]);

    for (const range of granted) await access.revokePermission({ connection, role: 'ours', range });
    runAgain((await commands()).slice(granting.length));
    expect([await roleOf(cluster, 'ours'), await roleOf(cluster, 'theirs')]).toEqual([undefined, undefined]);
  });

  it('who can read and write a key is what etcdctl finds when it tries', async () => {
    const cluster = await start();
    bash(
      `etcdctl role add low; etcdctl role add high
      etcdctl role grant-permission low read /a /c; etcdctl role grant-permission low write /k
      etcdctl role grant-permission high readwrite /c /e; etcdctl role grant-permission high read --from-key /x
      etcdctl user add ann:secret; etcdctl user grant-role ann low; etcdctl user grant-role ann high`,
      { ETCDCTL_ENDPOINTS: cluster.endpoints.join(',') },
    );
    await enableAuth(cluster);
    const user = { name: 'root', password: 'secret' };
    const { access, connection, accounts, first } = await openAccess({ endpoints: cluster.endpoints, user });
    expect(await accounts()).toMatchObject({ isAuthEnabled: true, isComplete: true, self: 'root' });

    const asked = [['/a'], ['/c'], ['/e'], ['/k'], ['/k0'], ['/z'], ['/a', '/e'], ['/c', '/e'], ['/d', '/f']];
    for (const keys of asked) {
      const range = span(keys[0] ?? '', keys[1]);
      const holders = await first((options) => access.holders({ connection, range }, options));
      const ann = holders?.find((holder) => holder.user === 'ann');
      const tried = ['get', 'del'].map((verb) =>
        works(cluster.etcdctl(['--user=ann:secret', verb, ...keys])),
      );
      expect([keys, ann?.read === 'all', ann?.write === 'all']).toEqual([
        keys,
        ...(await Promise.all(tried)),
      ]);
      expect(holders).toContainEqual({ user: 'root', read: 'all', write: 'all', roles: ['root'] });
    }
    const permitted = await first((options) => access.permitted({ connection, user: 'ann' }, options));
    expect(permitted?.map(shown)).toEqual(['read /a /c', 'readwrite /c /e', 'write /k', 'read /x \\x00']);
  });

  it('a permission is replaced even when another one begins at the same key', async () => {
    const cluster = await start();
    const { access, connection, accounts } = await openAccess({ endpoints: cluster.endpoints });
    const grant = (permission: Permission) => access.grantPermission({ connection, role: 'r', permission });
    await access.addRole({ connection, role: 'r' });
    for (const allowed of ['readwrite', 'read'] as const)
      for (const range of [span('/a'), prefix('/a')]) await grant({ access: allowed, ...range });
    expect((await accounts()).roles[0]?.permissions.map(shown).sort()).toEqual(['read /a', 'read /a /b']);
  });

  it('a service can use its prefix with its .env and nothing else, and a failure leaves nothing behind', async () => {
    const cluster = await start();
    await enableAuth(cluster);
    const user = { name: 'root', password: 'secret' };
    const { access, connection, accounts, commands, first } = await openAccess({
      endpoints: cluster.endpoints,
      user,
      namespace: "/it's/",
    });
    const before = await accounts();
    expect(toText(before.namespace)).toBe("/it's/");
    const permission: Permission = { access: 'readwrite', ...prefix("/it's/shop/") };
    const add = (name: string) => access.addService({ connection, user: name, password: 'hush', permission });

    await expect(add('alice')).rejects.toMatchObject({ code: 'USER_EXISTS' });
    await expect(add('alices')).rejects.toMatchObject({ code: 'ROLE_EXISTS' });
    const withUnknownRole = { connection, user: 'bob', password: 'hush', roles: ['alices', 'unknown'] };
    await expect(access.addUser(withUnknownRole)).rejects.toMatchObject({ code: 'ETCD_ERROR' });
    await access.refresh({ connection });
    expect(await accounts()).toEqual(before);

    const { env } = await add('shop');
    const script = `set -a\n${env}ETCDCTL_PASSWORD=hush\netcdctl put "\${ETCD_PREFIX}a" 1\netcdctl get /other 2>&1 || true`;
    expect(bash(script)).toMatch(/^OK\n[^]*permission denied/);
    expect((await commands()).join('\n')).not.toContain('hush');
    const marks = await first((options) => access.marks({ connection }, options));
    expect(marks.map((mark) => `${mark.role} ${shown(mark)}`)).toEqual(['shop readwrite shop/ shop0']);

    await access.deleteRole({ connection, role: 'shop' });
    expect((await accounts()).users).toContainEqual({ name: 'shop', roles: [] });
  });
});
