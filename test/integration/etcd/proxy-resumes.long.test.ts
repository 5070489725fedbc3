import { isMessage } from '@bufbuild/protobuf';
import { losesDeletions } from '@shared/etcd/known-bugs';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { compact, deleteRange, put, range } from '../../../src-main/etcd/calls/kv';
import { Auth } from '../../../src-main/etcd/gen/auth_pb';
import { RangeRequestSchema } from '../../../src-main/etcd/gen/kv_pb';
import { WatchCreateRequest_FilterType } from '../../../src-main/etcd/gen/watch_pb';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { openCredentials } from '../../../src-main/etcd/client/credentials';
import { ProxyHistory } from '../../../src-main/etcd/watch/proxy-history';
import { WatchSession } from '../../../src-main/etcd/watch/watch';
import { etcdFolders, firstEtcd, isLast, twin } from '../../support/etcd/etcd';
import { bytes, clientOf, keysOf, logOf, start, textsOf } from '../../support/etcd/histories';
import { startProxy } from '../../support/etcd/proxies';
import { kept } from '../../support/for-test';
import { TcpProxy } from '../../support/tcp-proxy';
import { until } from '../../support/until';

async function putEach(client: EtcdClient, ...keys: string[]): Promise<void> {
  for (const key of keys) await put(client, { key: bytes(key) });
}

describe.each(etcdFolders())('etcd $version: the gRPC proxy resumes a watch by itself', (etcd) => {
  const { folder, version } = etcd;

  async function memberWith(...keys: string[]) {
    const { node } = await start({ folder, size: 1, flags: twin });
    const direct = clientOf([node.clientUrl]);
    await putEach(direct, ...keys);
    return { direct, port: node.clientPort };
  }

  /** A tree and a log that have seen `a`, and then `old` at revision 3. `backend` is the link behind the proxy; `tree` is empty unless it is live. */
  async function proxied() {
    const { direct, port } = await memberWith('a');
    const backend = kept(await TcpProxy.open(port));
    const client = clientOf([`http://${await startProxy(folder, 'grpc-proxy', [backend.url])}`]);
    const keyspace = keysOf(client);
    await until('the keys are live', () => keyspace.status.value.phase.kind === 'live');
    const { markers, keys } = await logOf(client, 3n);
    await putEach(direct, 'old');
    await until('both have the put', () => keys().includes('old') && textsOf(keyspace).includes('old'));
    const tree = () => (keyspace.status.value.phase.kind === 'live' ? textsOf(keyspace) : []);
    return { direct, backend, markers, keys, tree };
  }

  it.each([
    ['has passed the old revision', ['new1', 'new2', 'new3']],
    ['is at the old revision, and so sends nothing', ['new1']],
  ])('in a restored cluster that %s', async (_, written) => {
    const restored = await memberWith('a', ...written);
    const { backend, markers, keys, tree } = await proxied();
    backend.redirect(restored.port);
    await until('the tree has the last new key', () => tree().includes(written.at(-1) ?? ''));
    expect(tree()).toEqual(['a', ...written]);
    expect(markers()).toContainEqual(expect.objectContaining({ kind: 'other-history', last: '3' }));
    expect(keys()).toEqual(['old']);
  });

  it('at a deletion whose revision was compacted meanwhile', async () => {
    const { direct, backend, markers, keys, tree } = await proxied();
    backend.hold();
    await deleteRange(direct, { key: bytes('old') });
    await compact(direct, { revision: 4n, physical: true });
    await putEach(direct, 'after');
    backend.cut();
    backend.heal();
    await until('both have the put', () => keys().includes('after') && tree().includes('after'));
    expect(tree()).toEqual(['a', 'after']);
    const told = markers().filter(({ kind }) => kind === 'uncertain');
    expect(told).toEqual(losesDeletions(version) ? [{ kind: 'uncertain', revision: '4' }] : []);
  });
});

it('forty watches through the proxy share their checks', async () => {
  const { node } = await start({ size: 1 });
  const client = clientOf([`http://${await startProxy(firstEtcd().folder, 'grpc-proxy', [node.clientUrl])}`]);
  const logs = await Promise.all(Array.from({ length: 40 }, () => logOf(client, 2n)));
  const putAndSee = async (key: string) => {
    await put(client, { key: bytes(key), value: bytes('landmark') });
    await until('all have the put', () => logs.every(({ keys }) => keys().includes(key)));
  };
  await putAndSee('a');
  const heard = vi.spyOn(client.lineage, 'heard');
  await putAndSee('b');
  const checks = heard.mock.calls.filter(
    ([, , , request]) => isMessage(request, RangeRequestSchema) && !request.keysOnly,
  );
  expect(checks.length).toBeGreaterThan(0);
  expect(checks.length).toBeLessThan(10);
});

it('one check covers a run of events, also for a filtered watch, which leaves no landmarks', async () => {
  const { node } = await start({ size: 1 });
  const address = await startProxy(firstEtcd().folder, 'grpc-proxy', [node.clientUrl]);
  const link = kept(await TcpProxy.open(Number(address.split(':')[1])));
  const client = clientOf([link.url]);
  const puts = { key: bytes('a'), filters: [WatchCreateRequest_FilterType.NODELETE] };
  const listener = { events: vi.fn(), gap: vi.fn(), uncertain: vi.fn(), wentBack: vi.fn() };
  const watch = kept(new WatchSession(client, puts, listener, silentLog));
  await until('the watch is open', () => watch.state.value.kind === 'open');
  const check = vi.spyOn(ProxyHistory.prototype, 'check');
  onTestFinished(() => check.mockRestore());
  const direct = clientOf([node.clientUrl]);
  link.hold();
  await putEach(direct, ...Array.from({ length: 100 }, () => 'a'));
  link.heal();
  await until('all puts are there', () => watch.revision === 101n);
  expect(check.mock.calls.length).toBeLessThan(10);
});

it('keys through the proxy are not live while its member has no leader', async () => {
  const { cluster, node } = await start({ size: 3 });
  const client = clientOf([`http://${await startProxy(firstEtcd().folder, 'grpc-proxy', [node.clientUrl])}`]);
  const { status } = keysOf(client);
  await until('the keys are live', () => status.value.phase.kind === 'live');
  const others = cluster.nodes.filter((each) => each !== node);
  await Promise.all(others.map((each) => each.kill()));
  await until('they are not', () => status.value.phase.kind !== 'live');
  for (const each of others) each.start();
  await until('they are live again', () => status.value.phase.kind === 'live');
});

it(
  'a watch that the proxy has failed to resume is behind, and is opened again',
  { timeout: 120_000 },
  async () => {
    const { folder, version } = etcdFolders().find(isLast) ?? firstEtcd();
    const { cluster, node } = await start({ folder, size: 1 });
    await cluster.etcdctl(['user', 'add', 'root:secret']);
    await cluster.etcdctl(['user', 'grant-role', 'root', 'root']);
    await cluster.etcdctl(['auth', 'enable']);
    const asRoot = (...args: string[]) => cluster.etcdctl(['--user=root:secret', ...args]);
    const backend = kept(await TcpProxy.open(node.clientPort));
    const endpoints = [`http://${await startProxy(folder, 'grpc-proxy', [backend.url])}`];
    const credentials = openCredentials({ user: { name: 'root', password: 'secret' }, tls: null });
    const client = kept(new EtcdClient({ endpoints, credentials, log: silentLog }));
    const { watch, keys } = await logOf(client, 2n);
    // The token of the watch is no longer valid, and the proxy resumes with it.
    await client.call(Auth.method.userChangePassword, { name: 'root', password: 'secret' });
    backend.cut();
    backend.heal();
    await asRoot('put', 'after', '');
    await until('the put is known', () =>
      range(client, { key: bytes('after') }).then(
        () => true,
        () => false,
      ),
    );
    await until('the watch is behind', () => watch.info.phase.kind === 'behind');
    // The proxy of 3.4 opens no other watch from then on.
    if (version.startsWith('3.4.')) return;
    await until('the log has it', () => keys().includes('after'), { deadlineMs: 60_000 });
  },
);
