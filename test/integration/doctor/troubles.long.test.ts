import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { bypassesRanges } from '@shared/etcd/known-bugs';
import { compareMinors } from '@shared/etcd/versions';
import { expect, it, onTestFinished } from 'vitest';
import { systemTls } from '../../../src-main/etcd/tls/security';
import { besidesVersion, evidenceOf, openDoctor, troublesIn } from '../../support/doctor';
import { type CertificateFiles, TestCa } from '../../support/etcd/certificates';
import { cleanEnv } from '../../support/etcd/clean-env';
import { etcdFolders, firstEtcd, planCluster, startCluster } from '../../support/etcd/etcd';
import { TestNode } from '../../support/etcd/etcd-node';
import { versionBefore } from '../../support/etcd/other-version';
import { putAll } from '../../support/etcd/put-all';
import { enableAuth, startTlsCluster } from '../../support/etcd/secured';
import { forTest, kept } from '../../support/for-test';
import { freePorts } from '../../support/ports';
import { startRouteProxy } from '../../support/routes/proxy-servers';

const DAY_MS = 86_400_000;

async function folderForTest(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-doctor-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  return folder;
}

/** Starts a member with that certificate, and returns its endpoint. It advertises `localhost`. */
async function startServing(server: CertificateFiles): Promise<string> {
  const [port = 0] = await freePorts(1);
  const endpoint = `https://127.0.0.1:${port}`;
  const flags = ({ clientPort }: { readonly clientPort: number }) => [
    `--listen-client-urls=http://127.0.0.1:${clientPort},${endpoint}`,
    `--advertise-client-urls=https://localhost:${port}`,
    `--cert-file=${server.certificate}`,
    `--key-file=${server.key}`,
  ];
  await forTest(startCluster({ size: 1, flags }));
  return endpoint;
}

it.each(etcdFolders())(
  'a sound etcd $version has no trouble but a missing fix',
  async ({ folder, version }) => {
    const { endpoints } = await forTest(startCluster({ size: 1, folder }));
    const found = await (await openDoctor({ endpoints })).troubles();
    expect(found).toEqual(bypassesRanges(version) ? { support: 'warning' } : {});
  },
);

it('a report finds a full database, the prefix that fills it, and then the gain from defragmenting', async () => {
  // In a smaller database, the free pages of a few commits can leave less than half for the prefix.
  const cluster = await forTest(startCluster({ size: 1, flags: ['--quota-backend-bytes=16777216'] }));
  const { endpoints } = cluster;
  const fill = () => putAll(endpoints[0] ?? '', [['/big/key', 'x'.repeat(200_000)]]);
  await expect
    .poll(
      () =>
        fill().then(
          () => false,
          () => true,
        ),
      { interval: 1, timeout: 60_000 },
    )
    .toBe(true);
  const { client, connection, report, troubles } = await openDoctor({ endpoints });
  await client.usage.scan({ connection, delimiters: [Buffer.from('/')] });
  await expect
    .poll(troubles, { timeout: 60_000 })
    .toMatchObject({ alarms: 'critical', quota: 'critical', prefixes: 'warning' });
  expect((await report()).skipped).toContainEqual({ check: 'growth', reason: 'full' });

  const [, revision = ''] =
    /"revision":(\d+)/.exec(await cluster.etcdctl(['endpoint', 'status', '-w', 'json'])) ?? [];
  await cluster.etcdctl(['compact', '--physical', revision]);
  // etcd counts the free pages anew only when it commits something.
  await cluster.etcdctl(['alarm', 'disarm']);
  await cluster.etcdctl(['del', '/big/key']);
  await expect.poll(troubles, { timeout: 60_000 }).toMatchObject({ 'free-space': 'warning' });
  expect(evidenceOf(await report(), 'quota')[0]).toHaveProperty('freeBytes');
});

it('a long history is a warning until it is compacted', async () => {
  const cluster = await forTest(startCluster({ size: 1 }));
  await putAll(
    cluster.endpoints[0] ?? '',
    Array.from({ length: 10_000 }, () => ['a', ''] as const),
  );
  const { troubles } = await openDoctor({ endpoints: cluster.endpoints });
  expect(await troubles()).toMatchObject({ compaction: 'warning' });
  await cluster.etcdctl(['compact', '100']);
  expect(await troubles()).not.toHaveProperty('compaction');
});

it('a report finds mixed versions', async () => {
  const older = await versionBefore(firstEtcd(), await folderForTest());
  const cluster = await forTest(planCluster({ size: 2 }));
  const [one, two] = [cluster.node('n1'), cluster.node('n2')];
  const other = new TestNode({
    name: 'n2',
    clientPort: Number(new URL(two.clientUrl).port),
    peerPort: Number(new URL(two.peerUrl).port),
    binary: join(older.folder, 'etcd'),
    env: cleanEnv(),
    data: cluster.data,
    initialCluster: `n1=${one.peerUrl},n2=${two.peerUrl}`,
    flags: [],
  });
  onTestFinished(() => other.kill());
  for (const node of [one, other]) node.start();
  await Promise.all([one.healthy(), other.healthy()]);
  const { troubles } = await openDoctor({ endpoints: cluster.endpoints });
  expect(await troubles()).toMatchObject({ 'mixed-versions': 'warning', support: 'warning' });
});

it.each(etcdFolders().filter(({ version }) => compareMinors(version, '3.6') >= 0))(
  'a report finds a downgrade of etcd $version',
  async ({ folder, version }) => {
    const cluster = await forTest(startCluster({ size: 1, folder }));
    await cluster.etcdctl(['downgrade', 'enable', `3.${Number(version.split('.')[1]) - 1}`]);
    const { troubles } = await openDoctor({ endpoints: cluster.endpoints });
    expect(await troubles()).toMatchObject({ downgrade: 'warning' });
  },
);

it('loopback behind a route is another machine, which needs TLS, authentication and more members', async () => {
  const { endpoints } = await forTest(startCluster({ size: 1 }));
  const { route } = kept(await startRouteProxy('socks5'));
  const { troubles } = await openDoctor({ endpoints, route });
  expect(await troubles()).toMatchObject({ tls: 'warning', auth: 'warning', tolerance: 'warning' });
});

it('client certificates that the server requires count as authentication', async () => {
  const { cluster, endpoint, ca, client } = await startTlsCluster(await folderForTest());
  kept(cluster);
  const { route } = kept(await startRouteProxy('socks5'));
  const found = await (
    await openDoctor({ endpoints: [endpoint], route, tls: { ...systemTls, ca, ...client } })
  ).troubles();
  expect(Object.keys(found).filter((check) => ['tls', 'auth', 'certificate-names'].includes(check))).toEqual(
    [],
  );
});

it.each([
  [20, 'warning'],
  [3, 'critical'],
  [-0.5, 'critical'],
])('a server certificate with %d days left is %s', async (days, level) => {
  const ca = await TestCa.create(await folderForTest());
  const until = new Date(Date.now() + days * DAY_MS);
  const server = await ca.issue('server', { name: 'etcd', hosts: ['127.0.0.1'], until });
  const endpoint = await startServing(server);
  const report = await (
    await openDoctor({ endpoints: [endpoint], tls: { ...systemTls, ca: ca.file } })
  ).report();
  expect(troublesIn(report)).toMatchObject({
    certificates: level,
    ...(days > 0 && { 'certificate-names': 'warning' }),
  });
  expect(JSON.stringify(report)).not.toContain('BEGIN');
});

it('a peer URL without TLS is a warning once it is not on loopback', async () => {
  const cluster = await forTest(startCluster({ size: 1 }));
  const [id = ''] = (await cluster.etcdctl(['member', 'list'])).split(',');
  // A single member never dials its own peer URL.
  const url = 'http://etcd.example:2380';
  await cluster.etcdctl(['member', 'update', id, `--peer-urls=${url}`]);
  const report = await (await openDoctor({ endpoints: cluster.endpoints })).report();
  expect(evidenceOf(report, 'tls')).toEqual([{ level: 'warning', kind: 'plainPeers', names: [url] }]);
});

it('a connection to another machine that skips verification is a warning', async () => {
  const { cluster, endpoint, client } = await startTlsCluster(await folderForTest());
  kept(cluster);
  const { route } = kept(await startRouteProxy('socks5'));
  const tls = { ...systemTls, ...client, skipVerify: true };
  const report = await (await openDoctor({ endpoints: [endpoint], route, tls })).report();
  expect(evidenceOf(report, 'tls')).toEqual([{ level: 'warning', kind: 'unverified' }]);
});

it.each([
  ['client', 20, 'warning', 'clientValid'],
  ['client', 3, 'critical', 'clientValid'],
  ['client', -0.5, 'critical', 'expired'],
  ['ca', 20, 'warning', 'caValid'],
  ['ca', 3, 'critical', 'caValid'],
])('a %s certificate with %d days left is %s', async (name, days, level, kind) => {
  const untilOf = (role: string) => new Date(Date.now() + (role === name ? days : 365) * DAY_MS);
  const ca = await TestCa.create(await folderForTest(), 'ca', untilOf('ca'));
  const server = await ca.issue('server', { name: 'etcd', hosts: ['127.0.0.1'], until: untilOf('server') });
  const client = await ca.issue('client', { name: 'client', until: untilOf('client') });
  const endpoint = await startServing(server);
  const tls = { ...systemTls, ca: ca.file, ...client };
  const report = await (await openDoctor({ endpoints: [endpoint], tls })).report();
  expect(evidenceOf(report, 'certificates').filter((each) => each.level !== 'ok')).toMatchObject([
    { level, kind, name: expect.stringContaining(name) },
  ]);
});

it('root sees a role that covers everything, another user cannot tell, and a stranger is asked to sign in', async () => {
  const cluster = await forTest(startCluster({ size: 1 }));
  const { endpoints } = cluster;
  await enableAuth(cluster);
  const as = (name: string, password: string) => openDoctor({ endpoints, user: { name, password } });
  const root = await as('root', 'secret');
  expect(await root.troubles()).not.toHaveProperty('roles');

  await cluster.etcdctl(['--user=root:secret', 'role', 'add', 'all']);
  await cluster.etcdctl(['--user=root:secret', 'role', 'grant-permission', 'all', '--prefix', 'read', '']);
  const report = await root.report();
  expect(troublesIn(report)).toMatchObject({ roles: 'warning' });
  expect(JSON.stringify(report)).not.toContain('secret');

  const found = besidesVersion(await (await as('alice', 'wonder land')).troubles());
  expect(found).toMatchObject({ roles: 'unknown' });
  expect(new Set(Object.values(found))).toEqual(new Set(['unknown']));
  if (compareMinors(firstEtcd().version, '3.5') >= 0)
    await expect((await as('alice', 'wrong')).report()).rejects.toMatchObject({ code: 'AUTH_FAILED' });
});
