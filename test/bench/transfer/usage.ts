import type { EngineClient } from '../../../src-main/control/client';
import { readRaw } from './export';
import { measureJob, type Node, placeOf, PREFIX, SIZES, startNode, untilDone, withParts } from './stage';

/** Scans what fills a cluster, with all its history and after a compaction. The floor is one Range with values, which is not decoded. */
export async function usage(): Promise<void> {
  for (const count of SIZES)
    await withParts(async (parts) => {
      const node = await startNode(parts);
      await node.other('guarded', { prefix: PREFIX, count });
      const floor = await readRaw(node, PREFIX);
      await measureJob({ name: `usage.scan.${count}`, floor }, (engine) => scan(engine, node));
      const answer = await node.cluster.etcdctl(['get', 'any', '-w', 'json']);
      const revision = /"revision":(\d+)/.exec(answer)?.[1] ?? '';
      await node.cluster.etcdctl(['compact', '--physical', '--command-timeout=1m', revision]);
      await measureJob({ name: `usage.compacted.${count}`, floor }, (engine) => scan(engine, node));
    });
}

async function scan(engine: EngineClient, node: Node): Promise<void> {
  const { connection } = await placeOf(engine, node);
  await untilDone(engine, await engine.usage.scan({ connection, delimiters: [Buffer.from('/')] }));
}
