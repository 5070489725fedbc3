import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { DisposableStore } from '../../../src-main/base/lifecycle';
import { silentLog } from '../../../src-main/base/log';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { planCluster, type TestCluster } from '../../support/etcd/etcd';
import { restoreInto } from '../../support/etcd/restored';
import { FAST_FLAGS, fill } from '../keys';
import { until } from '../measure';

/** The number of keys; QUORATE_BENCH_KEYS overrides it. */
export const KEYS = Number(process.env['QUORATE_BENCH_KEYS'] ?? 1_000_000);
/** etcd reads all keys before it serves. Milliseconds. */
const START_MS = 900_000;

const run = promisify(execFile);

export interface Filled {
  readonly cluster: TestCluster;
  readonly client: EtcdClient;
  /** Disposed of before the cluster ends. */
  readonly parts: DisposableStore;
}

/**
 * Calls `use` with a single node that has `count` keys of `benchKey`. Filling takes minutes for millions, so the folder that
 * QUORATE_BENCH_DATA names keeps a snapshot for later runs, which the same or a newer etcd restores.
 */
export async function withFilled(count: number, use: (filled: Filled) => Promise<void>): Promise<void> {
  const folder = process.env['QUORATE_BENCH_DATA'];
  const snapshot = folder === undefined ? null : resolve(folder, `${count}.db`);
  const isKept = snapshot !== null && existsSync(snapshot);
  if (folder !== undefined) await mkdir(folder, { recursive: true });
  const parts = new DisposableStore();
  try {
    const cluster = parts.add(await planCluster({ size: 1, flags: FAST_FLAGS }));
    const node = cluster.node('n1');
    if (isKept) await restoreInto(cluster, snapshot);
    await startFilled(cluster);
    const client = parts.add(new EtcdClient({ endpoints: cluster.endpoints, log: silentLog }));
    if (!isKept) await fill(client, count);
    if (!isKept && snapshot !== null)
      await run(join(cluster.folder, 'etcdctl'), [
        `--endpoints=${node.clientUrl}`,
        'snapshot',
        'save',
        snapshot,
      ]);
    await use({ cluster, client, parts });
  } finally {
    await parts.dispose();
  }
}

/** Starts the only node of a planned cluster, and waits for as long as millions of keys take. */
export async function startFilled(cluster: TestCluster): Promise<void> {
  const node = cluster.node('n1');
  node.start();
  await until(() => node.pid === null || node.log().includes('ready to serve') || null, START_MS, 200);
  await node.healthy();
}
