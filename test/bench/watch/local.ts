import type { Page } from 'playwright-core';
import { silentLog } from '../../../src-main/base/log';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { e2eHost, launch } from '../../support/app/app';
import { nodesIn } from '../../support/app/cluster-record';
import { TestHome } from '../../support/app/home';
import { KeysView } from '../../support/views/keys-view';
import { WatchView } from '../../support/views/watch-view';
import { createByOneClick } from '../cluster';
import { delayProbe, readDelay } from '../delay';
import { framesWhile, framesWhileScrolling } from '../frames';
import { DEFAULT_MAX_TXN_OPS, fill } from '../keys';
import {
  bareWatcher,
  cpuMs,
  EVENTS,
  KEYS,
  mainThreadCpuMs,
  pause,
  RATE,
  rateOf,
  residentBytes,
  WITHIN_MS,
} from '../load';
import { print } from '../measure';
import { pageCpuMs, statusBarSays } from '../window';
import { BareWriter } from '../writer';

/**
 * Writes events to 100,000 keys in a cluster of three, at a steady rate, in transactions. Measures how many events
 * a second arrive with none lost: in the window, whose log shows its count, and in a bare grpc-js watcher before
 * it (the floor). Meanwhile measures CPU time of the engine, with everything else it does, against the watcher's;
 * and frame times of the window, against those of the same window at rest. A second load measures the delay of the engine's
 * event loop, against idle. A third runs while dragging through the open tree, and compares what engine and page hold
 * after it with before.
 */
export async function watchLocal(): Promise<void> {
  const home = await TestHome.make();
  const app = await launch(home, delayProbe(home));
  const { page, pid } = app;
  const delaySince = () => readDelay(app, home);
  try {
    await createByOneClick(page);
    await statusBarSays(page, ['3/3 up', 'leader n']);
    const endpoints = nodesIn(home).map(({ clientPort }) => `http://127.0.0.1:${clientPort}`);
    const client = new EtcdClient({ endpoints, log: silentLog });
    const writer = new BareWriter(endpoints[0] ?? '');
    try {
      await fill(client, KEYS, DEFAULT_MAX_TXN_OPS);
      const bare = await bareWatcher(writer, endpoints[0] ?? '');
      await watchEverything(page);
      const still = await framesWhile(page, () => pause(3000));
      const [cpuBefore, mainBefore] = [cpuMs(pid), mainThreadCpuMs(pid)];
      const pageBusyBefore = await pageCpuMs(page);
      let taken = 0;
      const frames = await framesWhile(page, async () => {
        taken = await rateOf(writer, () => logHolds(page, EVENTS + 1));
      });
      const [cpu, main] = [cpuMs(pid) - cpuBefore, mainThreadCpuMs(pid) - mainBefore];
      const pageCpu = (await pageCpuMs(page)) - pageBusyBefore;
      await new WatchView(page).expectFollowing();

      // The probe takes as much CPU time as the bare watcher, so it gets a load of its own.
      await delaySince();
      await pause(3000);
      const idle = await delaySince();
      await rateOf(writer, () => Promise.resolve());
      const busy = await delaySince();

      const keys = new KeysView(page);
      await keys.open();
      await keys.expandAll();
      const stillKeys = await framesWhileScrolling(page, 'tree', () => pause(3000));
      const [engineBefore, pageBefore] = [residentBytes(pid), await pageHeap(page)];
      const scrolled = await framesWhileScrolling(page, 'tree', () =>
        rateOf(writer, () => Promise.resolve()),
      );
      const [engineAfter, pageAfter] = [residentBytes(pid), await pageHeap(page)];

      const name = `${RATE}.${e2eHost}`;
      const per = EVENTS / 1000;
      print({ name: `watch.taken.${name}`, value: taken, unit: 'events/s', floor: bare.rate });
      print({ name: `watch.cpu.${name}`, value: cpu / per, unit: 'ms/1000', floor: bare.cpu / per });
      // Without the thread that carries the same writes from node to node.
      print({ name: `watch.cpu.main.${name}`, value: main / per, unit: 'ms/1000', floor: bare.cpu / per });
      print({ name: `watch.page.cpu.${name}`, value: pageCpu / per, unit: 'ms/1000', floor: cpu / per });
      print({ name: `watch.frames.p95.${name}`, value: frames.p95, unit: 'ms', floor: still.p95 });
      print({ name: `watch.frames.max.${name}`, value: frames.max, unit: 'ms', floor: still.max });
      print({ name: `watch.lag.p99.${name}`, value: busy.p99, unit: 'ms', floor: idle.p99 });
      print({ name: `watch.lag.max.${name}`, value: busy.max, unit: 'ms', floor: idle.max });
      const tree = `${KEYS}.${name}`;
      print({ name: `scroll.frames.p95.${tree}`, value: scrolled.p95, unit: 'ms', floor: stillKeys.p95 });
      print({ name: `scroll.frames.max.${tree}`, value: scrolled.max, unit: 'ms', floor: stillKeys.max });
      print({ name: `watch.memory.engine.${name}`, value: engineAfter, unit: 'bytes', floor: engineBefore });
      print({ name: `watch.memory.page.${name}`, value: pageAfter, unit: 'bytes', floor: pageBefore });
    } finally {
      writer.dispose();
      client.dispose();
    }
  } finally {
    await app.close();
    await home.dispose();
  }
}

async function watchEverything(page: Page): Promise<void> {
  const watch = new WatchView(page);
  await watch.open();
  await watch.watchEverything();
}

/** Heap of the page's scripts after a collection, bytes. */
async function pageHeap(page: Page): Promise<number> {
  const session = await page.context().newCDPSession(page);
  await session.send('HeapProfiler.collectGarbage');
  const { usedSize } = await session.send('Runtime.getHeapUsage');
  await session.detach();
  return usedSize;
}

/** Resolves when the window's log shows exactly this many rows; fails when it shows that some were dropped. */
function logHolds(page: Page, rows: number): Promise<void> {
  return page.evaluate(
    ({ wanted, within }) =>
      new Promise<void>((resolved, failed) => {
        const end = performance.now() + within;
        const look = () => {
          const said = document.querySelector('[role="toolbar"] p')?.textContent ?? '';
          if (said.includes('dropped')) failed(new Error(said));
          else if (Number.parseInt(said.replace(/\D/g, ''), 10) === wanted) resolved();
          else if (performance.now() > end) failed(new Error(`only ${said}`));
          else setTimeout(look, 20);
        };
        look();
      }),
    { wanted: rows, within: WITHIN_MS },
  );
}
