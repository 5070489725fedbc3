import { monitorEventLoopDelay } from 'node:perf_hooks';
import { putOperation, range, txn } from '../../../src-main/etcd/calls/kv';
import { serveKeys } from '../../support/keys/served-keys';
import { fastCluster } from '../keys';
import { print } from '../measure';

const CHILDREN = 500_000;
const keyOf = (n: number) => Buffer.from(`/wide/${String(n).padStart(10, '0')}`);
const valueOf = (n: number) => Buffer.from(`{"state":"running","load":${(n * 7919) % CHILDREN}}`);

/** Measures how long a wide folder takes to be sorted, and the engine's loop meanwhile. The floor is reading its values. */
export async function table(): Promise<void> {
  const { cluster, client } = await fastCluster();
  const served = serveKeys(cluster.endpoints);
  try {
    for (let from = 0; from < CHILDREN; from += 1000) {
      const puts = Array.from({ length: 1000 }, (_, at) => ({
        key: keyOf(from + at),
        value: valueOf(from + at),
      }));
      await txn(client, { success: puts.map(putOperation) }, { deadlineMs: 60_000 });
    }
    const tree = await served.openTree();
    const floor = await msOf(async () => {
      for (let from = 0; from < CHILDREN; from += 1000)
        await range(client, { key: keyOf(from), rangeEnd: keyOf(from + 1000) });
    });
    for (const [name, by] of [
      ['size', 'size'],
      ['field', { field: '.load' }],
    ] as const) {
      const loop = monitorEventLoopDelay({ resolution: 1 });
      loop.enable();
      const value = await msOf(() => served.sort(tree, '/wide/', by));
      loop.disable();
      print({ name: `table.${name}.${CHILDREN}`, value, unit: 'ms', floor });
      print({ name: `table.${name}.loop.p99`, value: loop.percentile(99) / 1e6, unit: 'ms' });
      print({ name: `table.${name}.loop.max`, value: loop.max / 1e6, unit: 'ms' });
    }
  } finally {
    await served.dispose();
    client.dispose();
    await cluster.dispose();
  }
}

async function msOf(work: () => Promise<unknown>): Promise<number> {
  const startedAt = performance.now();
  await work();
  return performance.now() - startedAt;
}
