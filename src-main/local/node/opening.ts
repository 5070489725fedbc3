import type { ClusterNode } from '@shared/contract/nodes';
import type { NodeProcess } from '../process/node-process';
import type { NodeRecord } from '../record/record';

/** Why web pages can write through a running node. etcd does not protect its peer port. */
export function openingOf(
  process: NodeProcess,
  { listensAt, hasPeerTls }: NodeRecord,
): ClusterNode['openToPages'] {
  if (process.openToPages) return 'gateway';
  if (listensAt === 'socket' || hasPeerTls) return null;
  return listensAt === undefined ? 'direct-links' : 'plain-port';
}
