import { spawn } from 'node:child_process';
import { once } from 'node:events';
import type { PlanRequest } from '@shared/contract/changes';
import { prefixEnd } from '@shared/bytes';
import { silentLog } from '../../../src-main/base/log';
import type { EngineClient } from '../../../src-main/control/client';
import { range } from '../../../src-main/etcd/calls/kv';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { print, until } from '../measure';
import { exportFrom, fileOf } from './export';
import {
  etcdctlOf,
  measureCommand,
  measureJob,
  type Node,
  placeOf,
  planned,
  PREFIX,
  SIZES,
  startNode,
  timed,
  untilDone,
  withJobEngine,
  withParts,
} from './stage';

/** make-mirror would take over half an hour for a million keys. */
const MAX_MIRRORED = 10_000;

/**
 * Imports a file, and copies a prefix from another cluster, each time into a new node and including the plan. The floor is guarded
 * transactions of 128 keys, four at once; the peer is `etcdctl make-mirror`.
 */
export async function importKeys(): Promise<void> {
  for (const count of SIZES)
    await withParts(async (parts) => {
      const origin = await startNode(parts);
      const { ms: floor } = await origin.other('guarded', { prefix: PREFIX, count });
      await withJobEngine((engine) => exportFrom(engine, origin));
      const named = (name: string) => ({ name: `import.${name}.${count}`, floor });
      const file = { path: fileOf(origin), name: 'keys.jsonl' };

      await intoNewNode(count, (node) =>
        measureJob(named('job'), async (engine) => {
          const source = { kind: 'file', file, format: 'quorate', prefix: Buffer.from(PREFIX) } as const;
          await apply(engine, { kind: 'import', source, target: await placeOf(engine, node), remove: false });
        }),
      );
      await intoNewNode(count, ({ endpoint }) =>
        measureCommand(named('cli'), ['import', file.path, '--yes', '--endpoints', endpoint]),
      );
      const ours = await intoNewNode(count, (node) =>
        measureJob(named('copy'), async (engine) => {
          const [source, target] = [await placeOf(engine, origin), await placeOf(engine, node)];
          await apply(engine, { kind: 'copy', source, target, collisions: 'stop', keepLeases: false });
        }),
      );
      if (count > MAX_MIRRORED) return;
      const peer = await intoNewNode(count, (node, isFull) => mirror(origin, node, isFull));
      print({ name: `import.copy.against-make-mirror.${count}`, value: ours, unit: 'ms', floor: peer });
    });
}

async function apply(engine: EngineClient, request: PlanRequest): Promise<void> {
  const { plan } = await planned(engine, request);
  await untilDone(engine, await engine.changes.apply({ plan }));
}

/** Fails unless the node has `count` keys after `fill`. */
function intoNewNode<T>(count: number, fill: (node: Node, isFull: () => Promise<boolean>) => Promise<T>) {
  return withParts(async (parts) => {
    const node = await startNode(parts);
    const client = parts.add(new EtcdClient({ endpoints: [node.endpoint], log: silentLog }));
    const key = Buffer.from(PREFIX);
    const isFull = async () =>
      (await range(client, { key, rangeEnd: prefixEnd(key), countOnly: true })).count === BigInt(count);
    const result = await fill(node, isFull);
    if (!(await isFull())) throw new Error('Keys are missing at the target.');
    return result;
  });
}

/** make-mirror never ends by itself. */
async function mirror(from: Node, to: Node, isFull: () => Promise<boolean>): Promise<number> {
  const [etcdctl, endpoints] = etcdctlOf(from.cluster);
  const child = spawn(etcdctl, [endpoints, 'make-mirror', `--prefix=${PREFIX}`, to.endpoint], {
    stdio: 'ignore',
  });
  const ended = once(child, 'close');
  try {
    return await timed(() => until(async () => (await isFull()) || null, 300_000, 100));
  } finally {
    child.kill();
    await ended;
  }
}
