import { cpSync, rmSync } from 'node:fs';
import type { Edit, Site, SiteState } from '@shared/contract/patterns';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { compact, deleteRange, getKey, put, txn } from '../../../src-main/etcd/calls/kv';
import { grantLease } from '../../../src-main/etcd/calls/lease';
import type { RangeResponse } from '../../../src-main/etcd/gen/kv_pb';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { openCredentials } from '../../../src-main/etcd/client/credentials';
import { Mirror } from '../../../src-main/etcd/watch/mirror';
import { changeConfig } from '../../../src-main/patterns/config/change';
import { findSites } from '../../../src-main/patterns/sites/find';
import { storedLease } from '../../../src-main/patterns/sites/kubernetes-lease.fixture';
import { SiteView } from '../../../src-main/patterns/sites/site-view';
import { etcdFolders, startCluster, type TestCluster } from '../../support/etcd/etcd';
import { enableAuth } from '../../support/etcd/secured';
import { launcher } from '../../support/launcher';
import { TcpProxy } from '../../support/tcp-proxy';
import { until } from '../../support/until';
import { changesOf } from '../../support/keys/writer';

describe.each(etcdFolders())('on etcd $version', ({ folder }) => {
  const id = 0x694d8b1d8c332b05n;
  const { signal } = new AbortController();
  let cluster: TestCluster;
  let client: EtcdClient;
  const connect = (user: { name: string; password: string } | null = null, endpoints = cluster.endpoints) =>
    new EtcdClient({
      endpoints,
      credentials: openCredentials({ user, tls: null }),
      log: silentLog,
    });
  beforeAll(async () => {
    cluster = await startCluster({ folder, size: 1 });
    client = connect();
    await grantLease(client, { ttl: 600, id });
  });
  afterAll(async () => {
    client.dispose();
    await cluster.dispose();
  });

  const set = async (key: string, value: string | Buffer, lease = 0n) =>
    (await put(client, { key: Buffer.from(key), value: Buffer.from(value), lease })).header?.revision ?? 0n;

  it('a mirror never shows half of a large revision', async () => {
    await Promise.all(Array.from({ length: 600 }, (_, index) => set(`whole/${index}`, '')));
    const range = { key: Buffer.from('whole/'), rangeEnd: Buffer.from('whole0') };
    const mirror = new Mirror(client, range, silentLog);
    onTestFinished(() => mirror.dispose());
    const sizes = new Set<number>();
    mirror.onChange(() => sizes.add(mirror.keys.size));
    await until('it has listed', () => mirror.isLive);
    await deleteRange(client, range);
    await until('it is empty', () => mirror.keys.size === 0);
    expect([...sizes]).toEqual([600, 0]);
  });

  it('a mirror refuses a very long key', async () => {
    const mirror = new Mirror(
      client,
      { key: Buffer.from('name/'), rangeEnd: Buffer.from('name0') },
      silentLog,
    );
    onTestFinished(() => mirror.dispose());
    await set('name/'.padEnd(2048, 'a'), '');
    await until('it has the longest key that fits', () => mirror.keys.size === 1);
    await set('name/'.padEnd(2049, 'a'), '');
    await until('it has refused', () => mirror.failure?.code === 'PREFIX_TOO_LARGE');
    expect(mirror.keys.size).toBe(1);
  });

  function look(site: Site, own = connect()) {
    const view = new SiteView(own, site, silentLog);
    onTestFinished(() => [view, own].forEach((each) => each.dispose()));
    const shows = (isSo: (state: SiteState) => boolean) =>
      until(
        () => JSON.stringify(view.state.value),
        () => isSo(view.state.value) && view.state.value,
      );
    return { own, shows };
  }

  it('each convention is found, and keys that only look like one are not', async () => {
    await set(`user.rpc/${id}`, '10.0.0.2:8080', id);
    await set('grpc://svc/10.0.0.1:80', '{"Op":0,"Addr":"10.0.0.1:80","Metadata":null}', id);
    await set('/microservices/cart/1', '{"name":"cart","endpoints":["grpc://a:1"]}', id);
    await set(`/löck/${id.toString(16)}`, '', id);
    await set(`/vote/${id.toString(16)}`, 'a', id);
    await set('/service/db/leader', 'pg1', id);
    await set('/service/db/members/pg1', '{"conn_url":"postgres://a"}', id);
    await set('/registry/leases/kube-system/kube-scheduler', storedLease('a'));
    await set('/registry/leases/kube-node-lease/a', storedLease('a'));
    await set('/alice/config/db/port', '5432');
    for (const key of ['/users/0123456789abcdef', '/orders/1234567890123456789', '/times/12:30'])
      await set(key, 'x', id);
    const { sites, isWhole } = await findSites(client, signal);
    expect(isWhole).toBe(true);
    expect(
      sites.map(({ pattern, convention, prefix }) => `${pattern} ${convention} ${prefix}`).sort(),
    ).toEqual([
      'config name /alice/config/',
      'discovery go-zero user.rpc/',
      'discovery grpc grpc://svc/',
      'discovery kratos /microservices/',
      'discovery kubernetes /registry/leases/kube-node-lease/',
      'discovery patroni /service/db/members/',
      'election concurrency /vote/',
      'election kubernetes /registry/leases/kube-system/kube-scheduler',
      'election patroni /service/db/leader',
      'lock concurrency /löck/',
    ]);
  });

  it('a configuration is found without reading its values', async () => {
    await set('/bob/config/blob', Buffer.alloc(200_000));
    const call = vi.spyOn(client, 'call');
    onTestFinished(() => call.mockRestore());
    await findSites(client, signal);
    const requests = call.mock.calls.map(([, request]) => request);
    expect(requests).toContainEqual(
      expect.objectContaining({ key: Buffer.from('/bob/config/blob'), keysOnly: true }),
    );
  });

  it('the pause between two states follows the length of the text that is sent', async () => {
    await set('/binary/blob', Buffer.alloc(256 * 1024, 1));
    const timers = vi.spyOn(globalThis, 'setTimeout');
    onTestFinished(() => timers.mockRestore());
    const { shows } = look({ pattern: 'config', prefix: '/binary/' });
    await shows(({ status }) => status === 'live');
    await set('/binary/count', '1');
    await shows(({ entries }) => entries.length === 2);
    expect(timers).toHaveBeenCalledWith(expect.any(Function), 10 + 1024);
  });

  it('a compaction during the search loses nothing, and large values are read one at a time', async () => {
    for (let n = 0; n < 12; n++) await set(`/large${n}/host:80`, Buffer.alloc(40_000));
    await set('/service/late/leader', 'pg1', id);
    const own = connect();
    onTestFinished(() => own.dispose());
    const call = own.call.bind(own);
    let underWay = 0;
    const atOnce: number[] = [];
    let compacted: Promise<unknown> | undefined;
    vi.spyOn(own, 'call').mockImplementation(async (method, request, options) => {
      if ('rangeEnd' in request || !('key' in request)) return call(method, request, options);
      await (compacted ??= set('other', '').then((revision) => compact(client, { revision })));
      const isLarge = String(request['key']).startsWith('/large');
      if (isLarge) atOnce.push(++underWay);
      return call(method, request, options).finally(() => isLarge && underWay--);
    });
    const { sites } = await findSites(own, signal);
    expect(compacted).toBeDefined();
    expect(sites.map(({ prefix }) => prefix)).toContain('/service/late/leader');
    // The first few may be read together, because nothing tells their size in advance.
    expect(atOnce.slice(-4)).toEqual([1, 1, 1, 1]);
  });

  it('a queue is in the order of creation, and is listed again after events were compacted', async () => {
    for (const name of ['c', 'a', 'b', 'c']) await set(`queue/${name}`, name);
    const { own, shows } = look({ pattern: 'election', prefix: 'queue/' });
    const queue = (names: string) =>
      shows(({ status, entries }) => status === 'live' && entries.map(({ who }) => who).join('') === names);
    expect((await queue('cab')).heldSince).toBeNull();
    await deleteRange(client, { key: Buffer.from('queue/c') });
    expect((await queue('ab')).heldSince).not.toBeNull();

    own.setEndpoints([]);
    await shows(({ status }) => status === 'stale');
    await deleteRange(client, { key: Buffer.from('queue/a') });
    await compact(client, { revision: await set('other', '') });
    own.setEndpoints(cluster.endpoints);
    expect(await queue('b')).toMatchObject({
      heldSince: null,
      history: [{ at: null, keys: [{ before: 'a', after: null }] }, {}],
    });
  });

  it('a site of several pages is whole, and is listed again when the connection leads to another cluster', async () => {
    const other = await startCluster({ folder, size: 1 });
    onTestFinished(() => other.dispose());
    await other.etcdctl(['put', 'moved/there', '1']);
    await Promise.all(Array.from({ length: 40 }, (_, n) => set(`moved/${n}`, '')));
    const { own, shows } = look({ pattern: 'config', prefix: 'moved/' });
    const before = await shows(({ entries }) => entries.length === 40);
    own.reconnect({ endpoints: other.endpoints });
    expect((await shows(({ clusterId }) => clusterId !== before.clusterId)).entries).toMatchObject([
      { name: 'there' },
    ]);
  });

  it('the history of a site begins anew when the cluster goes back to an earlier state', async () => {
    const other = await startCluster({ folder, size: 1 });
    onTestFinished(() => other.dispose());
    const node = other.node('n1');
    await other.etcdctl(['put', 'back/a', 'one']);
    await node.kill('SIGTERM');
    cpSync(node.dataFolder, `${node.dataFolder}.copy`, { recursive: true });
    node.start();
    await node.healthy();
    const { own, shows } = look({ pattern: 'config', prefix: 'back/' });
    own.reconnect({ endpoints: other.endpoints });
    await shows(({ entries }) => entries[0]?.value === 'one');
    for (const value of ['two', 'three']) await other.etcdctl(['put', 'back/a', value]);
    await shows(({ entries }) => entries[0]?.value === 'three');

    await node.kill();
    rmSync(node.dataFolder, { recursive: true });
    cpSync(`${node.dataFolder}.copy`, node.dataFolder, { recursive: true });
    node.start();
    const state = await shows(({ entries, history }) => entries[0]?.value === 'one' && history.length > 0);
    expect(state.history).toMatchObject([{ revision: '2', keys: [{ before: null, after: 'one' }] }]);
  });

  it('deletions from before a configuration was opened do not pass for one revision', async () => {
    for (const name of ['a', 'b', 'c']) await set(`sum/${name}`, '1');
    for (const name of ['a', 'b']) await deleteRange(client, { key: Buffer.from(`sum/${name}`) });
    const { shows } = look({ pattern: 'config', prefix: 'sum/' });
    const { history } = await shows((state) => state.history.length === 2);
    expect(history.map(({ isSum = false, keys }) => [isSum, keys.length])).toEqual([
      [true, 2],
      [false, 1],
    ]);
  });

  it('the last change of a configuration is found without reading unchanged values again', async () => {
    for (const name of ['a', 'b', 'c']) await set(`once/${name}`, `first ${name}`);
    await set('once/b', 'second b');
    const call = vi.spyOn(EtcdClient.prototype, 'call');
    onTestFinished(() => call.mockRestore());
    const { shows } = look({ pattern: 'config', prefix: 'once/' });
    const { history } = await shows((state) => state.history.length > 0);
    expect(history).toMatchObject([{ keys: [{ name: 'b', before: 'first b', after: 'second b' }] }]);
    const answers = call.mock.settledResults.map(({ value }) => value as Partial<RangeResponse>);
    const values = answers.flatMap(({ kvs = [] }) => kvs.map(({ value }) => Buffer.from(value).toString()));
    expect(values.filter(Boolean).sort()).toEqual(['first a', 'first b', 'first c', 'second b']);
  });

  it('on a slow link the last change is read several keys at a time, and a new change does not displace it', async () => {
    const names = Array.from({ length: 64 }, (_, index) => `slow/${100 + index}`);
    await Promise.all(names.map((name) => set(name, 'good')));
    await txn(client, {
      success: names
        .filter((_, index) => index % 2 === 0)
        .map((name) => ({
          request: { case: 'requestPut', value: { key: Buffer.from(name), value: Buffer.from('bad') } },
        })),
    });
    const proxy = await TcpProxy.open(Number(new URL(cluster.endpoints[0] ?? '').port));
    onTestFinished(() => proxy.dispose());
    proxy.slow({ delayMs: 100, bytesPerSecond: 1e6 });
    const call = vi.spyOn(EtcdClient.prototype, 'call');
    onTestFinished(() => call.mockRestore());
    const underWay = () => call.mock.settledResults.filter(({ type }) => type === 'incomplete').length;
    const { shows } = look({ pattern: 'config', prefix: 'slow/' }, connect(null, [proxy.url]));
    await shows(({ status, isRecalling }) => status === 'live' && isRecalling);
    await set('slow/new', 'later');
    await until('eight calls are under way', () => underWay() >= 8);
    const { history } = await shows(({ isRecalling }) => !isRecalling);
    expect(history.map(({ keys }) => keys.length)).toEqual([1, 32]);
  });

  it('a prefix that outgrows the view says so', async () => {
    const { shows } = look({ pattern: 'config', prefix: 'large/' });
    await shows(({ status }) => status === 'live');
    await set('large/a', 'x'.repeat(1_100_000));
    expect(await shows(({ failure }) => failure !== null)).toMatchObject({
      status: 'stale',
      failure: { code: 'PREFIX_TOO_LARGE' },
    });
  });

  it('a configuration knows its last change, and takes all edits or none', async () => {
    const first = String(await set('app/a', '1', id));
    const second = String(await set('app/a', '2', id));
    const { shows } = look({ pattern: 'config', prefix: 'app/' });
    const state = await shows(({ history }) => history.length > 0);
    expect(state.history).toMatchObject([
      { revision: second, keys: [{ name: 'a', before: '1', after: '2' }] },
    ]);
    const change = async (modRevision: string, clusterId = state.clusterId, read = '2') => {
      const edits: Edit[] = [
        { name: 'a', value: '\\xff', modRevision, read },
        { name: 'b', value: '', modRevision: '0' },
        { name: 'c', value: '', modRevision: '0', lease: id.toString(16) },
        { name: 'd', value: 'of a lease that has ended', modRevision: '0', lease: 'dead' },
      ];
      const needs = {
        client,
        changes: changesOf(() => client),
        commands: { record: () => undefined },
        lease: 0n,
        launcher,
      };
      return (
        await changeConfig(
          { connection: { kind: 'remote', id: '' }, prefix: 'app/', clusterId, edits },
          needs,
        )
      ).kind;
    };
    expect(await change(first)).toBe('conflict');
    expect(await change(second, state.clusterId, 'from before a restore')).toBe('conflict');
    await expect(change(second, '1')).rejects.toMatchObject({ code: 'OTHER_CLUSTER' });
    expect(await getKey(client, Buffer.from('app/b'))).toBeNull();
    expect(await change(second)).toBe('saved');
    const { entries } = await shows(({ history }) => history.length === 2);
    expect(entries).toMatchObject([
      { value: '\\xff', lease: id.toString(16) },
      { value: '', lease: null },
      { lease: id.toString(16) },
      { value: 'of a lease that has ended', lease: null },
    ]);
  });

  async function electionBehindProxy(prefix: string) {
    const proxy = await TcpProxy.open(cluster.nodes[0]?.clientPort ?? 0);
    onTestFinished(() => proxy.dispose());
    const { shows } = look({ pattern: 'election', prefix }, connect(null, [proxy.url]));
    await shows(({ status }) => status === 'live');
    return { proxy, shows };
  }

  it('a holder that was replaced during an outage has not led all the time', async () => {
    const { proxy, shows } = await electionBehindProxy('single');
    await set('single', 'alice');
    await shows(({ heldSince }) => heldSince !== null);
    proxy.cut();
    await shows(({ status }) => status === 'stale');
    for (const who of ['bob', 'alice']) await set('single', who);
    proxy.heal();
    expect(await shows(({ history }) => history.length === 3)).toMatchObject({ heldSince: null });
  });

  it('what changed during an outage has no time, and what follows has one', async () => {
    const { proxy, shows } = await electionBehindProxy('outage/');
    await set('outage/a', 'alice');
    await shows(({ heldSince }) => heldSince !== null);
    proxy.cut();
    await shows(({ status }) => status === 'stale');
    await set('outage/b', 'bob');
    await deleteRange(client, { key: Buffer.from('outage/a') });
    const healedAt = Date.now();
    proxy.heal();
    const late = await shows(({ history }) => history.length === 3);
    expect(late).toMatchObject({ heldSince: null, entries: [{ who: 'bob', since: null }] });
    expect(late.listedAt).toBeGreaterThanOrEqual(healedAt);
    await set('outage/c', 'carol');
    const { history } = await shows((state) => state.history.length === 4);
    expect(history.map(({ at }) => at !== null)).toEqual([true, false, false, true]);
  });

  it('a rollback takes back the lease that its change attached', async () => {
    await set('leased/a', 'good', 0n);
    const modRevision = String(await set('leased/a', 'bad', id));
    const { shows } = look({ pattern: 'config', prefix: 'leased/' });
    const { clusterId, history } = await shows((state) => state.history.length > 0);
    const edits = history.flatMap(({ keys }) =>
      keys.map(({ name, before, lease }) => ({ name, value: before, lease, modRevision })),
    );
    const record = vi.fn();
    const needs = { client, changes: changesOf(() => client), commands: { record }, lease: 0n, launcher };
    const rollBack = () =>
      changeConfig({ connection: { kind: 'remote', id: '' }, prefix: 'leased/', clusterId, edits }, needs);
    expect([await rollBack(), await rollBack()]).toMatchObject([{ kind: 'saved' }, { kind: 'conflict' }]);
    expect(record).toHaveBeenCalledOnce();
    const { entries } = await shows((state) => state.history.length === 2);
    expect(entries).toMatchObject([{ value: 'good', lease: null }]);
  });

  it('a Kubernetes Lease that is renewed by a clock that is behind has not ended', async () => {
    await set('skewed', storedLease('a', 1000, 2000));
    const { shows } = look({ pattern: 'election', prefix: 'skewed' });
    await shows(({ entries }) => entries[0]?.term?.endsAt === 2_015_000);
    const renewedAt = Date.now();
    await set('skewed', storedLease('a', 1000, 2002));
    await shows(({ entries }) => (entries[0]?.term?.endsAt ?? 0) >= renewedAt + 15_000);
  });

  it('a user who may read a part finds what is there, and is told that keys were left out', async () => {
    await enableAuth(cluster);
    const alice = connect({ name: 'alice', password: 'wonder land' });
    onTestFinished(() => alice.dispose());
    expect(await findSites(alice, signal)).toMatchObject({
      sites: [{ prefix: '/alice/config/' }],
      isWhole: false,
    });
  });

  it('a refused mirror reads again as soon as somebody signs in', async () => {
    const own = connect();
    const mirror = new Mirror(own, { key: Buffer.from('a'), rangeEnd: Buffer.from('b') }, silentLog);
    onTestFinished(() => [mirror, own].forEach((each) => each.dispose()));
    await until('it is refused', () => mirror.failure?.code === 'AUTH_REQUIRED');
    const call = vi.spyOn(own, 'call');
    const credentials = openCredentials({ user: { name: 'root', password: 'secret' }, tls: null });
    own.reconnect({ endpoints: cluster.endpoints, credentials });
    await new Promise(setImmediate);
    expect(call).toHaveBeenCalled();
    await until('it is live', () => mirror.isLive);
  });
});
