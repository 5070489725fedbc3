import { describe, expect, it, vi } from 'vitest';
import { DisposableStore } from '../../../src-main/base/lifecycle';
import { silentLog } from '../../../src-main/base/log';
import { put } from '../../../src-main/etcd/calls/kv';
import { alarms } from '../../../src-main/etcd/calls/maintenance';
import { EtcdChannel } from '../../../src-main/etcd/client/channel';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { UserTokens } from '../../../src-main/etcd/auth/token';
import { plainSecurity } from '../../../src-main/etcd/tls/security';
import { WatchSession } from '../../../src-main/etcd/watch/watch';
import { Keyspace } from '../../../src-main/keys/keyspace';
import { etcdSource } from '../../../src-main/keys/source/etcd-source';
import { etcdFolders, startCluster, twin } from '../../support/etcd/etcd';
import { TcpProxy } from '../../support/tcp-proxy';
import { until } from '../../support/until';

describe.concurrent.each(etcdFolders())(
  'after a restore of etcd $version with authentication',
  ({ folder }) => {
    /** A watch whose token names a Raft index that the restored cluster does not reach. */
    async function watching(store: DisposableStore) {
      const start = async (entries: number) => {
        const cluster = store.add(await startCluster({ folder, size: 1, flags: twin }));
        const anybody = store.add(new EtcdChannel(cluster.node('n1').clientUrl));
        for (let n = 0; n < entries; n++) await alarms(anybody);
        await cluster.etcdctl(['user', 'add', 'root:secret']);
        await cluster.etcdctl(['auth', 'enable']);
        return cluster;
      };
      const [old, restored] = await Promise.all([start(200), start(0)]);
      for (const key of ['q1', 'q2']) await restored.etcdctl(['--user=root:secret', 'put', key, '']);
      const proxy = store.add(await TcpProxy.open(old.node('n1').clientPort));
      const credentials = { security: plainSecurity, tokens: new UserTokens('root', 'secret') };
      const client = store.add(new EtcdClient({ endpoints: [proxy.url], credentials, log: silentLog }));
      const listener = { events: vi.fn(), gap: vi.fn(), uncertain: vi.fn(), wentBack: vi.fn() };
      const all = { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0) };
      const watch = store.add(new WatchSession(client, all, listener, silentLog));
      await until('it is open', () => watch.state.value.kind === 'open');
      const restore = () => {
        proxy.redirect(restored.node('n1').clientPort);
        proxy.cut();
        proxy.heal();
      };
      return { client, watch, listener, restore };
    }

    it('the keys are listed without waiting for a deadline', async ({ onTestFinished }) => {
      const store = new DisposableStore();
      onTestFinished(() => store.dispose());
      const { client, watch, restore } = await watching(store);
      watch.dispose();
      restore();
      const keyspace = store.add(new Keyspace(etcdSource(client, silentLog), silentLog));
      await until('it has the restored keys', () => keyspace.status.value.keys === 2);
    });

    it('a watch goes on', async ({ onTestFinished }) => {
      const store = new DisposableStore();
      onTestFinished(() => store.dispose());
      const { watch, restore } = await watching(store);
      restore();
      await until('it has the new changes', () => watch.revision === 3n);
    });

    it('a watch notices the other history, also while the keys are listed', async ({ onTestFinished }) => {
      const store = new DisposableStore();
      onTestFinished(() => store.dispose());
      const { client, watch, listener, restore } = await watching(store);
      await put(client, { key: Buffer.from('undone') });
      await until('it has the change', () => watch.revision === 2n);
      restore();
      store.add(new Keyspace(etcdSource(client, silentLog), silentLog));
      await until('it has gone on', () => watch.revision === 3n);
      expect(listener.wentBack).toHaveBeenCalled();
    });
  },
);
