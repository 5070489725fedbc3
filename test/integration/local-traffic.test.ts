import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { EtcdChannel } from '../../src-main/etcd/client/channel';
import { Auth } from '../../src-main/etcd/gen/auth_pb';
import type { LocalClusters } from '../../src-main/local/local-clusters';
import type { TrafficReport } from '../../src-main/local/relay/traffic/report';
import { cleanEnv } from '../support/etcd/clean-env';
import { kept } from '../support/for-test';
import { allNodes, clusterOf, LocalFixture, nodeOf, plan, startedCluster } from '../support/local-clusters';
import { terminalOf } from '../support/secured-clusters';
import { relaysIn } from '../support/test-relay';
import { until } from '../support/until';

let fixture: LocalFixture;
let clusters: LocalClusters;
let id: string;
beforeAll(async () => {
  fixture = await LocalFixture.make();
  clusters = await fixture.open();
  id = await startedCluster(clusters, plan(1));
});
afterAll(() => fixture.dispose());

const run = promisify(execFile);
const base64 = (text: string) => Buffer.from(text).toString('base64');
const hex = (text: string) => Buffer.from(text).toString('hex');
const etcdctl = (...args: string[]) => fixture.etcdctl(clusterOf(clusters, id), ...args);

/** An etcdctl that keeps running. */
function running(...args: string[]): { child: ChildProcess; pid: number; output: () => string } {
  const endpoints = `--endpoints=${nodeOf(clusters, id, 'n1').clientUrl}`;
  const child = spawn(join(fixture.etcd.folder, 'etcdctl'), [endpoints, ...args], { env: cleanEnv() });
  let output = '';
  child.stdout.on('data', (bytes: Buffer) => (output += bytes.toString()));
  onTestFinished(() => void child.kill('SIGKILL'));
  return { child, pid: child.pid ?? 0, output: () => output };
}

/** Follows the cluster, from its first report on. */
async function follow(cluster = id) {
  const reports: TrafficReport[] = [];
  kept(clusters.followTraffic(cluster, (report) => reports.push(report)));
  await until('the first report', () => reports.length > 0);
  const latest = <T extends { id: string }>(items: T[]) => [
    ...new Map(items.map((item) => [item.id, item])).values(),
  ];
  const connections = (pid?: number) =>
    latest(reports.flatMap((each) => each.connections)).filter(
      ({ process }) => pid === undefined || process?.pid === pid,
    );
  return {
    reports,
    connections,
    calls: () => reports.flatMap((each) => each.calls),
    watches: (key: string) =>
      latest(reports.flatMap((each) => each.watches)).filter((watch) => watch.key === base64(key)),
    leases: () => latest(reports.flatMap((each) => each.leases)),
  };
}

describe('following the clients of a cluster', () => {
  it('names a short etcdctl, tells its calls, and leaves out Quorate', async () => {
    const seen = await follow();
    const { header } = JSON.parse(await etcdctl('put', 'a', 'its value', '-wjson')) as {
      header: { revision: number };
    };
    await etcdctl('get', 'a', '--prefix');
    await etcdctl('get', 'a', '--rev=999').catch(() => undefined);
    await expect.poll(seen.calls).toMatchObject([
      { method: 'Put', key: base64('a'), rangeEnd: null, status: 0, revision: String(header.revision) },
      { method: 'Range', key: base64('a'), rangeEnd: base64('b'), status: 0 },
      { method: 'Range', status: 11, message: expect.stringContaining('future revision') as string },
    ]);
    const short = { process: { name: 'etcdctl' }, protocol: 'grpc', end: { by: 'client' } };
    await expect
      .poll(() => seen.connections())
      .toMatchObject([{ ...short, calls: { Put: 1 } }, { ...short, calls: { Range: 1 } }, short]);
  });

  it('knows the watch and the lease of programs that ended before anybody followed', async () => {
    const [, lease = ''] = (await etcdctl('lease', 'grant', '60')).split(' ');
    const [watcher, renewer] = [running('watch', 'w', '--rev=1'), running('lease', 'keep-alive', lease)];
    await etcdctl('put', 'w', 'event');
    await until('both work', () => watcher.output().includes('event') && renewer.output().includes('TTL'));
    await etcdctl('lease', 'revoke', lease);
    for (const { child } of [watcher, renewer]) child.kill('SIGKILL');
    await until('both have ended', () => watcher.child.signalCode && renewer.child.signalCode);

    const seen = await follow();
    const [connection] = seen.connections(watcher.pid);
    const [{ Status }] = JSON.parse(await etcdctl('endpoint', 'status', '-wjson')) as [
      { Status: { header: { revision: number } } },
    ];
    expect(seen.watches('w')).toMatchObject([
      { connection: connection?.id, startRevision: '1', lastRevision: String(Status.header.revision) },
    ]);
    expect(seen.watches('w')[0]?.end?.by).toBe('client');
    expect(seen.leases()).toMatchObject([
      {
        connection: seen.connections(renewer.pid)[0]?.id,
        lease: lease.replace(/^0+/, ''),
        ttl: 60,
        revokedAt: expect.any(Number) as number,
      },
    ]);
  });

  it('cuts off, slows and resets one program, and the fault ends with it', async () => {
    const seen = await follow();
    const [victim, other] = [running('watch', 'f'), running('watch', 'f')];
    await until('both watch', () => seen.watches('f').filter((each) => each.createdRevision).length === 2);
    const faults = clusters.clientFaults(id);

    await clusters.disturbClient(id, victim.pid, { kind: 'cut' });
    expect(faults.value).toMatchObject([{ pid: victim.pid, trouble: { kind: 'cut' } }]);
    await etcdctl('put', 'f', 'during the cut');
    await until('the other has it', () => other.output().includes('during the cut'));
    await expect.poll(() => seen.connections(victim.pid)).toMatchObject([{ end: { by: 'fault' } }]);
    expect(victim.output()).toBe('');

    const slow = { kind: 'slow', delayMs: 60_000, jitterMs: 0, bytesPerSecond: null } as const;
    await clusters.disturbClient(id, victim.pid, slow);
    await expect
      .poll(() => seen.connections(victim.pid).at(-1))
      .toMatchObject({ end: null, bytesReceived: 0 });
    await clusters.healClient(id, victim.pid);
    expect(faults.value).toEqual([]);
    await until('it has caught up', () => victim.output().includes('during the cut'));

    await clusters.resetClient(id, victim.pid);
    const ends = () => seen.connections(victim.pid).map(({ end }) => end?.by);
    await expect.poll(ends).toEqual(['fault', 'fault', undefined]);
    expect(seen.connections(other.pid)).toMatchObject([{ end: null }]);

    await clusters.disturbClient(id, victim.pid, slow);
    victim.child.kill('SIGKILL');
    await until('the fault has ended', () => faults.value.length === 0);
  });

  it('goes on with another relay, and after a stop', { tags: ['long'] }, async () => {
    const seen = await follow();
    const { pid } = running('watch', 'r');
    const ends = () =>
      seen.watches('r').map(({ end, createdRevision }) => end?.by ?? Boolean(createdRevision));
    await expect.poll(ends).toEqual([true]);
    for (const relay of relaysIn(fixture.folder)) process.kill(relay, 'SIGKILL');
    await expect.poll(ends).toEqual(['lost', true]);

    await clusters.stop(id);
    const count = seen.reports.length;
    await until('reports go on', () => seen.reports.length > count + 2);
    expect(seen.connections(pid).filter(({ end }) => end?.by !== 'node')).toEqual([]);
    await clusters.start(id);
    await allNodes(clusters, id, 'up');
    await until('it watches again', () => ends().at(-1) === true);
  });

  it('passes a large value unchanged, and reports no value, password or token', async () => {
    const seen = await follow();
    const value = randomBytes(600_000).toString('base64');
    const put = running('put', 'large');
    put.child.stdin?.end(value);
    await until('it is written', () => put.child.exitCode === 0);
    expect((await etcdctl('get', 'large', '--print-value-only')).trim() === value).toBe(true);

    const password = 'correct-horse';
    await etcdctl('user', 'add', `root:${password}`);
    await etcdctl('auth', 'enable');
    const channel = kept(new EtcdChannel(nodeOf(clusters, id, 'n1').clientUrl));
    const { token } = await channel.unary(Auth.method.authenticate, { name: 'root', password });
    // etcdctl cannot be given a token. The bytes are a PutRequest.
    const script = `const [, url, token] = process.argv;
      const headers = { ':method': 'POST', ':path': '/etcdserverpb.KV/Put', 'content-type': 'application/grpc', token };
      const call = http2.connect(url).request(headers).on('trailers', () => process.exit());
      call.resume().end(Buffer.from('00000000110a06${hex('signed')}1207${hex('private')}', 'hex'));`;
    await run(process.execPath, ['-e', script, nodeOf(clusters, id, 'n1').clientUrl, token]);
    await etcdctl(`--user=root:${password}`, 'auth', 'disable');

    await until('the last call', () => seen.calls().some(({ method }) => method === 'AuthDisable'));
    const puts = seen.calls().filter(({ method }) => method === 'Put');
    expect(puts).toMatchObject(['large', 'signed'].map((key) => ({ key: base64(key), status: 0 })));
    const text = JSON.stringify(seen.reports);
    for (const secret of [password, token, 'private', value.slice(0, 12)])
      for (const form of [secret, base64(secret).slice(0, 8)]) expect(text).not.toContain(form);
  });
});

it('a cluster with TLS shows only connections and bytes', { tags: ['long'] }, async () => {
  const secured = await startedCluster(clusters, plan(1, { name: 'tls', security: 'tls' }));
  const seen = await follow(secured);
  await terminalOf(fixture, clusters, secured)('put', 'a', 'b');
  await expect
    .poll(() => seen.connections())
    .toMatchObject([{ process: { name: 'etcdctl' }, protocol: 'tls', calls: {}, end: { by: 'client' } }]);
  expect(seen.connections()[0]?.bytesReceived).toBeGreaterThan(0);
  expect(seen.calls()).toEqual([]);
});
