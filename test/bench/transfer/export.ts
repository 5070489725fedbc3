import { join } from 'node:path';
import type { ExportRequest } from '@shared/contract/sources';
import type { EngineClient } from '../../../src-main/control/client';
import { median, print } from '../measure';
import {
  etcdctlOf,
  measureCommand,
  measureJob,
  type Node,
  placeOf,
  PREFIX,
  runQuietly,
  SIZES,
  startNode,
  timed,
  untilDone,
  withParts,
} from './stage';

/** Exports a prefix. The floor is one Range with values, which is not decoded; the peer is `etcdctl get -w json`. */
export async function exportKeys(): Promise<void> {
  for (const count of SIZES)
    await withParts(async (parts) => {
      const node = await startNode(parts);
      await node.other('guarded', { prefix: PREFIX, count });
      const floor = await readRaw(node, PREFIX);
      const named = (name: string) => ({ name: `export.${name}.${count}`, floor });
      const job = (name: string, how?: Partial<ExportRequest>) =>
        measureJob(named(name), (engine) => exportFrom(engine, node, how));
      const ours = await job('job');
      await job('job.etcdctl-json', { format: 'etcdctl-json' });
      await job('job.masked', { secrets: 'mask' });
      const flags = ['--endpoints', node.endpoint, '-o', fileOf(node)];
      await measureCommand(named('cli'), ['export', PREFIX, ...flags, '--secrets', 'include']);
      const [etcdctl, endpoints] = etcdctlOf(node.cluster);
      const get = [endpoints, '--command-timeout=10m', 'get', '--prefix', PREFIX, '-w', 'json'];
      const peer = await timed(() => runQuietly(etcdctl, get));
      print({ name: `export.job.against-etcdctl.${count}`, value: ours, unit: 'ms', floor: peer });
    });
}

/** The median time of three raw reads. Milliseconds. */
export async function readRaw({ other }: Node, prefix: string): Promise<number> {
  const times = [];
  while (times.length < 3) times.push((await other('values', { prefix })).ms);
  return median(times);
}

export function fileOf({ cluster }: Node): string {
  return join(cluster.data, 'keys.jsonl');
}

export async function exportFrom(
  engine: EngineClient,
  node: Node,
  how?: Partial<ExportRequest>,
): Promise<void> {
  const [source, target] = [await placeOf(engine, node), { kind: 'path', path: fileOf(node) } as const];
  await untilDone(
    engine,
    await engine.sources.export({ source, target, format: 'quorate', secrets: 'include', ...how }),
  );
}
