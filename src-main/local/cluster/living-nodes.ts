import type { LocalNode } from '../node/node';
import { isNodeProcess, type NodeIdentity, type ProcessEntry } from '../process/process-entry';
import type { ProcessTable } from '../process/process-table';
import type { ClusterRecord } from '../record/record';
import { asStarted } from './own-processes';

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
  { etcd, table }: { readonly etcd: ClusterRecord['etcd']; readonly table: ProcessTable },
): readonly LivingNode[] {
  const { path, executable } = etcd;
  return nodes.flatMap((node) => {
    const runs = node.record.runs ?? null;
    for (const entry of processes) {
      const identity = {
        name: node.name,
        dataFolder: asStarted(entry, node.dataFolder),
        path,
        executable,
        runs,
      };
      if (isNodeProcess(entry, identity) && !table.worksElsewhere?.(entry.pid, node.folder))
        return { node, entry, identity };
    }
    return [];
  });
}
