import { budgets } from '@shared/contract/watch';
import { DisposableStore } from '../../../src-main/base/lifecycle';
import { silentLog } from '../../../src-main/base/log';
import { put } from '../../../src-main/etcd/calls/kv';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { TestHome } from '../../support/app/home';
import { startServer } from '../../support/app/served-app';
import { startCluster } from '../../support/etcd/etcd';
import { residentBytes, WITHIN_MS } from '../load';
import { print, until } from '../measure';
import { watchRemotely } from './watched';

const CONNECTIONS = 2;
const WATCHES_EACH = 10;
const value = Buffer.alloc(32 * 1024, 'value ');
/** With their previous values, they are a quarter more than a log holds. */
const PUTS = (1.25 * budgets.medium.bytes) / (2 * value.length);

/** The engine's memory with twenty watches that have each received more than a log holds. The floor is its memory while they are empty. */
export async function watchMany(): Promise<void> {
  const parts = new DisposableStore();
  try {
    const cluster = parts.add(await startCluster({ size: 1 }));
    const server = await startServer(parts.add(await TestHome.make()).env());
    parts.defer(async () => {
      server.child.kill('SIGTERM');
      await server.ended;
    });
    const watched = [];
    for (let at = 0; at < CONNECTIONS; at++) {
      const { engine, connection, infos } = await watchRemotely(server, cluster, parts, `Bench ${at}`);
      for (let count = 1; count < WATCHES_EACH; count++)
        await engine.watch.start({ connection, range: { kind: 'all' }, from: null });
      watched.push(infos);
    }
    const floor = residentBytes(server.pid);
    const client = parts.add(new EtcdClient({ endpoints: cluster.endpoints, log: silentLog }));
    for (let at = 0; at < PUTS; at++) await put(client, { key: Buffer.from('key'), value });
    for (const infos of watched)
      await until(
        async () => (await infos()).every(({ received }) => received === PUTS) || null,
        WITHIN_MS,
        100,
      );
    const name = `watch.memory.engine.${CONNECTIONS * WATCHES_EACH}`;
    print({ name, value: residentBytes(server.pid), unit: 'bytes', floor });
  } finally {
    await parts.dispose();
  }
}
