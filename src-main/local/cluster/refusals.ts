import type { HostAction } from '@shared/contract/base/reasons';
import { Failure } from '../../base/failure';
import type { LocalNode } from '../node/node';
import { folderHolder } from '../process/folder-holder';
import type { ProcessTable } from '../process/process-table';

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

/** Throws NODE_DATA_IN_USE when a process has the data of a node open that does not run. */
export async function refuseHeldData(nodes: readonly LocalNode[], table: ProcessTable): Promise<void> {
  for (const { name, lives, dataFolder } of nodes) {
    const pid = lives ? null : await folderHolder(dataFolder, table);
    if (pid !== null) throw new Failure('NODE_DATA_IN_USE', { node: name, path: dataFolder, pid });
  }
}
