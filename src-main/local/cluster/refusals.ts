import type { HostAction } from '@shared/contract/base/reasons';
import { clusterArgument } from '@shared/local/node-flags';
import { Failure } from '../../base/failure';
import type { LocalNode } from '../node/node';
import { folderHolder } from '../process/folder-holder';
import { portIn } from '../process/plan';
import { portHolder } from '../process/port-holder';
import { takenPort } from '../process/ports';
import { flagValue, hasArgument } from '../process/process-entry';
import type { ProcessTable } from '../process/process-table';
import { portsOf } from '../record/ports-of';
import type { ClusterRecord } from '../record/record';

/** The node, or NODE_NOT_RUNNING when it has no process. */
export function mustLive(node: LocalNode): LocalNode {
  if (!node.lives) throw new Failure('NODE_NOT_RUNNING', { node: node.name });
  return node;
}

/** UNSUPPORTED_HERE on Windows. */
export function refuseOnWindows(action: HostAction): void {
  const { platform } = process;
  if (platform === 'win32') throw new Failure('UNSUPPORTED_HERE', { action, platform });
}

/** NODE_PORT_TAKEN when a port of the node is in use; otherwise null. `reserved` names our other running clusters by their ports. */
export async function portTaken(
  node: LocalNode,
  reserved: ReadonlyMap<number, string>,
): Promise<Failure | null> {
  const taken = await takenPort([node.record.clientPort, node.record.peerPort], { reserved });
  if (!taken) return null;
  const pid = taken.by === null ? await portHolder(taken.port) : null;
  return new Failure('NODE_PORT_TAKEN', { node: node.name, ...taken, pid });
}

/** Throws NODE_DATA_IN_USE when one of the nodes does not run, but some process has its data open. */
export async function refuseHeldData(nodes: readonly LocalNode[], table: ProcessTable): Promise<void> {
  for (const { name, lives, dataFolder } of nodes) {
    const pid = lives ? null : await folderHolder(dataFolder, table);
    if (pid !== null) throw new Failure('NODE_DATA_IN_USE', { node: name, path: dataFolder, pid });
  }
}

/**
 * Throws CLUSTER_COPY_RUNS when a node of this cluster runs from another folder, and knows one of its ports. Copies have the same
 * IDs, so their nodes would join each other.
 */
export async function refuseRunningCopy(
  record: ClusterRecord,
  nodes: readonly LocalNode[],
  table: ProcessTable,
): Promise<void> {
  const ports = portsOf(record);
  for (const { pid, state, command } of await table.list()) {
    if (state === 'ended' || !hasArgument(command, clusterArgument(record.id))) continue;
    if (nodes.some(({ dataFolder }) => hasArgument(command, `--data-dir=${dataFolder}`))) continue;
    const peers = flagValue(command, 'initial-cluster').split(',');
    const hasPeers = nodes.length > 1 || peers.length > 1;
    if (hasPeers && peers.some((url) => ports.has(portIn(url) ?? 0)))
      throw new Failure('CLUSTER_COPY_RUNS', { pid });
  }
}
