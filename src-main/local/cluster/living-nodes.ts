import type { LocalNode } from '../node/node';
import { isNodeProcess, type NodeIdentity, otherProgram, type ProcessEntry } from '../process/process-entry';
import type { ProcessTable } from '../process/process-table';
import { recordFor } from '../record/node-etcd';
import type { ClusterRecord } from '../record/record';

interface LivingNode {
  readonly node: LocalNode;
  readonly entry: ProcessEntry;
  readonly identity: NodeIdentity;
}

/**
 * The nodes that have one of these processes. A process that works in a folder that had this path before, and is not there
 * now, is not ours.
 */
export function livingNodes(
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
