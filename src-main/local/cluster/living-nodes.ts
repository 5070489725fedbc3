import type { LocalNode } from '../node/node';
import { isNodeProcess, type NodeIdentity, otherProgram, type ProcessEntry } from '../process/process-entry';
import type { ProcessTable } from '../process/process-table';
import { recordFor } from '../record/node-etcd';
import type { ClusterRecord } from '../record/record';
import type { ClusterWatch } from './cluster-watch';
import type { ClusterContext } from './context';

interface LivingNode {
  readonly node: LocalNode;
  readonly entry: ProcessEntry;
  readonly identity: NodeIdentity;
}

interface Adopting {
  readonly nodes: readonly LocalNode[];
  readonly record: ClusterRecord;
  readonly watch: ClusterWatch;
}

/** Gives the nodes their living processes, and notes the end of those that have lost theirs. Returns whether all were being stopped. */
export function adoptNodes(
  { nodes, record, watch }: Adopting,
  processes: readonly ProcessEntry[],
  { table, log }: Pick<ClusterContext, 'table' | 'log'>,
): boolean {
  const living = livingNodes(nodes, processes, { cluster: record, table });
  const wasStopping = living.length > 0 && living.every(({ node }) => node.isStopping);
  watch.beginBefore(living);
  for (const { node, entry, identity } of living) {
    node.adopt(entry, identity);
    log.info('adopted a node', { cluster: record.id, node: node.name, pid: entry.pid });
  }
  for (const node of nodes) if (!node.lives && node.record.fate.kind === 'running') node.missed();
  return wasStopping;
}

/**
 * The nodes that have one of these processes. A process that works in a folder that had this path before, and is not there
 * now, is not ours.
 */
function livingNodes(
  nodes: readonly LocalNode[],
  processes: readonly ProcessEntry[],
  { cluster, table }: { readonly cluster: ClusterRecord; readonly table: ProcessTable },
): readonly LivingNode[] {
  // The record may lack a node's program: the system updated etcd while it ran, or the app was killed right after its start.
  const isEtcd = (program: string | null) =>
    program === null ||
    /[\\/]etcd(\.exe)?$/.test(program) ||
    nodes.some(({ record }) => record.runs === program);
  return nodes.flatMap((node) => {
    const { path, executable } = recordFor(cluster, node.name).etcd;
    const recorded = { name: node.name, dataFolder: node.dataFolder, path, executable, runs: null };
    for (const entry of processes) {
      const identity = { ...recorded, runs: otherProgram(entry, recorded) };
      const isOurs = isEtcd(identity.runs) && isNodeProcess(entry, identity);
      if (isOurs && !table.worksElsewhere?.(entry.pid, node.folder)) return { node, entry, identity };
    }
    return [];
  });
}
