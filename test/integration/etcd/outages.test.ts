import { describe, expect, it } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { getKey, put } from '../../../src-main/etcd/calls/kv';
import type { EtcdClient } from '../../../src-main/etcd/client/client';
import { Mirror } from '../../../src-main/etcd/watch/mirror';
import { twin } from '../../support/etcd/etcd';
import { bytes, clientOf, keysOf, logOf, start, textsOf } from '../../support/etcd/histories';
import { putNumbered } from '../../support/etcd/put-all';
import { kept } from '../../support/for-test';
import { TcpProxy } from '../../support/tcp-proxy';
import { until } from '../../support/until';

const write = (client: EtcdClient, key: string) => put(client, { key: bytes(key), value: bytes('') });
const startTwin = async () => (await start({ size: 1, flags: twin })).node;

describe('after all endpoints were lost', () => {
  it('a restore that leaves no sign is not missed by the tree or a mirror', async () => {
    const withKey = async (key: string) => {
      const node = await startTwin();
      await putNumbered(node.clientUrl, 'many/', 1000);
      for (const each of [key, 'newest']) await write(clientOf([node.clientUrl]), each);
      return node;
    };
    const [old, restored] = await Promise.all([withKey('a/old'), withKey('a/restored')]);
    const proxy = kept(await TcpProxy.open(old.clientPort));
    const client = clientOf([proxy.url]);
    const keyspace = keysOf(client);
    const mirror = kept(new Mirror(client, { key: bytes('a/'), rangeEnd: bytes('a0') }, silentLog));
    const open = kept(keyspace.changesOf(bytes('newest')));
    await until('both are live', () => keyspace.status.value.phase.kind === 'live' && mirror.isLive);
    for (const node of [old, restored]) await write(clientOf([node.clientUrl]), 'a/same');
    await until('both follow', () => textsOf(keyspace).includes('a/same') && mirror.keys.has('a/same'));

    proxy.redirect(restored.clientPort);
    await until('the mirror has the restored key', () => mirror.keys.has('a/restored'));
    await until('the tree has it, too', () => textsOf(keyspace).includes('a/restored'));
    expect(textsOf(keyspace)).not.toContain('a/old');
    expect(keyspace.status.value.relisted?.kind).toBe('outage');
    expect(open.value?.kind).toBe('unknown');
  });

  it.each(['running', 'held back'])(
    'a watch that is %s does not claim that nothing was missed',
    async (how) => {
      const node = await startTwin();
      const proxy = kept(await TcpProxy.open(node.clientPort));
      const client = clientOf([proxy.url]);
      const { watch, markers, keys } = await logOf(client, 2n);
      const hold = how === 'held back' ? watch.holdBack() : null;
      await write(client, 'before');
      await until('the watch has the key', () => keys().includes('before'));

      proxy.redirect(node.clientPort);
      await write(clientOf([node.clientUrl]), 'after');
      await until('the client is back', () => getKey(client, bytes('after')).then(Boolean, () => false));
      await hold?.dispose();
      await until('the watch goes on', () => keys().includes('after'));
      expect(markers().at(-1)).toMatchObject({ kind: 'resumed', complete: false });
    },
  );
});

describe('two endpoints with one member ID', () => {
  async function connected(ports: readonly number[]) {
    const proxies = await Promise.all(ports.map(async (port) => kept(await TcpProxy.open(port))));
    const client = clientOf(proxies.map(({ url }) => url));
    await client.check();
    const { endpoint } = await client.pick();
    return { client, cutUsed: () => proxies.find(({ url }) => url === endpoint)?.cut() };
  }

  it('do not stand in for each other while they may be two clusters', async () => {
    const nodes = await Promise.all([startTwin(), startTwin()]);
    const { client, cutUsed } = await connected(nodes.map(({ clientPort }) => clientPort));
    cutUsed();
    await expect(getKey(client, bytes('k'))).rejects.toMatchObject({ code: 'ENDPOINT_UNREACHABLE' });
    await expect(write(client, 'k')).rejects.toMatchObject({ code: 'ENDPOINT_UNREACHABLE' });
    for (const { clientUrl } of nodes) expect(await getKey(clientOf([clientUrl]), bytes('k'))).toBeNull();
  });

  it('do so once a write has shown that they are one member', async () => {
    const { clientPort } = await startTwin();
    const { client, cutUsed } = await connected([clientPort, clientPort]);
    await write(client, 'k');
    const { clusterIdentity } = client.lineage;
    await until('both are in use', () => !client.endpoints.some((each) => clusterIdentity.isSpare(each)));
    cutUsed();
    expect(await getKey(client, bytes('k'))).not.toBeNull();
  });
});
