import { MAX_ROWS } from '@shared/contract/base/procedures';
import { DisposableStore } from '../../../src-main/base/lifecycle';
import type { Client } from '../../contract/transports';
import { TestHome } from '../../support/app/home';
import { ServedApp } from '../../support/app/served-app';
import { startCluster } from '../../support/etcd/etcd';
import { WatchView } from '../../support/views/watch-view';
import { framesWhile } from '../frames';
import { cpuMs, RATE, residentBytes, startBareWatcher, WITHIN_MS } from '../load';
import { print, until } from '../measure';
import { expectEvent, writeStream } from './stream';
import { eventsIn, everything, watchRemotely } from './watched';

const LOADS = [
  { name: `${RATE}.remote`, rate: RATE, ms: 20_000 },
  { name: 'saturated.remote', rate: Infinity, ms: 60_000 },
];

/**
 * Watches a single etcd through a remote connection, with the log open in a window: at a steady rate, and then for a
 * minute at all that etcd takes. The floor is a bare grpc-js watcher on the same stream at the same time. Fails unless
 * both count exactly what etcd wrote, and each event that the log holds at the end is in its place.
 */
export async function watchRemote(): Promise<void> {
  const parts = new DisposableStore();
  try {
    const cluster = parts.add(await startCluster({ size: 1 }));
    const home = parts.add(await TestHome.make());
    const app = await ServedApp.launch(home.env());
    home.closeAtEnd(app);
    const { engine, connection, watch, info } = await watchRemotely(app.server, cluster, parts);
    await app.page.evaluate((id) => (location.hash = `#/watch?remote=${id}`), connection.id);
    await app.page.getByText(/^Watching from revision/).waitFor();
    const bare = parts.add(await startBareWatcher(cluster.endpoints[0] ?? ''));

    for (const { name, rate, ms } of LOADS) {
      const before = {
        events: await eventsIn(cluster),
        cpu: cpuMs(app.pid),
        bare: cpuMs(bare.pid),
        memory: residentBytes(app.pid),
      };
      const start = performance.now();
      const frames = await framesWhile(app.page, () => writeStream(cluster.endpoints, rate, ms));
      const all = await eventsIn(cluster);
      const thousands = (all - before.events) / 1000;
      const rateUntil = (done: Promise<unknown>) =>
        done.then(() => (thousands * 1e6) / (performance.now() - start));
      const [taken, floor] = await Promise.all([
        rateUntil(until(async () => (await info()).received === all || null, WITHIN_MS, 100)),
        rateUntil(bare.counted(all)),
      ]);
      const [cpu, bareCpu] = [cpuMs(app.pid) - before.cpu, cpuMs(bare.pid) - before.bare];
      print({ name: `watch.taken.${name}`, value: taken, unit: 'events/s', floor });
      print({
        name: `watch.cpu.${name}`,
        value: cpu / thousands,
        unit: 'ms/1000',
        floor: bareCpu / thousands,
      });
      print({ name: `watch.frames.p95.${name}`, value: frames.p95, unit: 'ms' });
      print({ name: `watch.frames.max.${name}`, value: frames.max, unit: 'ms' });
      print({
        name: `watch.memory.engine.${name}`,
        value: residentBytes(app.pid),
        unit: 'bytes',
        floor: before.memory,
      });
    }
    await new WatchView(app.page).expectFollowing();
    await expectOrder(engine, watch, (await info()).dropped);
  } finally {
    await parts.dispose();
  }
}

async function expectOrder({ watch: { log } }: Client, watch: string, dropped: number): Promise<void> {
  let at = dropped;
  for await (const { view, length } of await log.open({ watch, ...everything })) {
    for (let from = 0; from < length; from += MAX_ROWS) {
      const { rows } = await log.rows({ view, from, to: from + MAX_ROWS });
      for (const row of rows)
        if (row.kind === 'event') expectEvent(at++, row.revision, Buffer.from(row.key.bytes).toString());
    }
    return;
  }
}
