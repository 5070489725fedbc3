import { monitorEventLoopDelay } from 'node:perf_hooks';
import type { EtcdClient } from '../../../src-main/etcd/client/client';
import { median, print, until, wallClock } from '../measure';
import { type Filled, KEYS, withFilled } from './filled';
import { openKeys, SCREEN, text, WITHIN_MS } from './opened';
import { CHURN, otherClient } from './other-client';

const WIDE = { folder: '/jobs/', count: 500_000 };
const ROUNDS = KEYS > 1_000_000 ? 3 : 5;

/**
 * Opens a keyspace and measures the time to the first rows and to the complete tree, and the event loop's delay meanwhile.
 * The floor is one unpaged keys-only Range that is not decoded, and for the first rows a Range for the first key. Then measures the peers' way, how the tree follows
 * changes, and how soon a wide folder opens.
 */
export function list(): Promise<void> {
  return withFilled(KEYS, async (filled) => {
    await listings(filled);
    const opened = filled.parts.add(openKeys(filled.client));
    await opened.holds(KEYS);
    await live(filled, opened);
    await wide(filled, opened);
  });
}

type Opened = ReturnType<typeof openKeys>;

async function listings(filled: Filled): Promise<void> {
  const other = otherClient(filled);
  // etcd reads its file into memory and grows its heap at the first listing, whoever asks.
  await other('bare');
  const round = async () => ({
    bare: await other('bare'),
    ours: await listing(filled.client),
    first: await other('first'),
  });
  const rounds = [await round()];
  while (rounds.length < ROUNDS) rounds.push(await round());
  const middle = (of: 'ms' | 'p99' | 'max') => ({
    value: median(rounds.map(({ ours }) => ours[of])),
    floor: median(rounds.map(({ bare }) => bare[of])),
    unit: 'ms',
  });
  print({
    name: `list.first.${KEYS}`,
    value: median(rounds.map(({ ours }) => ours.firstMs)),
    unit: 'ms',
    floor: median(rounds.map(({ first }) => first.ms)),
  });
  print({ ...middle('ms'), name: `list.complete.${KEYS}` });
  print({ ...middle('p99'), name: `list.lag.p99.${KEYS}` });
  print({
    ...middle('max'),
    name: `list.lag.max.${KEYS}`,
    value: Math.max(...rounds.map(({ ours }) => ours.max)),
  });
  const peers = await other('peers');
  print({ ...middle('ms'), name: `list.peers.${peers.keys}`, value: peers.ms });
}

/** Lists all keys into a tree. */
export async function listing(client: EtcdClient) {
  const stop = stopwatch();
  const start = performance.now();
  const { tree, holds, dispose } = openKeys(client);
  await until(() => tree.rows(0, SCREEN).length > 0 || null, WITHIN_MS, 1);
  const firstMs = performance.now() - start;
  await holds(KEYS);
  const took = stop();
  await dispose();
  return { firstMs, ...took };
}

/** The floor is the rate at which etcd took the writes. */
async function live(filled: Filled, { tree, holds }: Opened): Promise<void> {
  const other = otherClient(filled);
  const stop = stopwatch();
  let changedAt = 0;
  filled.parts.add(tree.onChange(() => (changedAt = wallClock())));
  const { ms: writtenMs, endedAt } = await other('churn', CHURN);
  await holds(KEYS);
  const { p99, max } = stop();
  const ms = writtenMs + Math.max(0, changedAt - endedAt);
  const rate = (within: number) => (CHURN.count * 1000) / within;
  print({ name: `list.live.${KEYS}`, value: rate(ms), unit: 'changes/s', floor: rate(writtenMs) });
  print({ name: `list.live.behind.${KEYS}`, value: ms - writtenMs, unit: 'ms' });
  print({ name: `list.live.lag.p99.${KEYS}`, value: p99, unit: 'ms' });
  print({ name: `list.live.lag.max.${KEYS}`, value: max, unit: 'ms' });
}

async function wide(filled: Filled, { tree, holds }: Opened): Promise<void> {
  await otherClient(filled)('wide', WIDE);
  await holds(KEYS + WIDE.count);
  const [before, start] = [tree.length, performance.now()];
  tree.toggle(text(WIDE.folder), true);
  tree.rows(0, SCREEN);
  print({ name: `list.folder.${tree.length - before}`, value: performance.now() - start, unit: 'ms' });
}

/** The result stops it, and tells the time and the event loop's delay in milliseconds. */
function stopwatch() {
  const [lag, start] = [monitorEventLoopDelay({ resolution: 1 }), performance.now()];
  lag.enable();
  return () => {
    lag.disable();
    return { ms: performance.now() - start, p99: lag.percentile(99) / 1e6, max: lag.max / 1e6 };
  };
}
