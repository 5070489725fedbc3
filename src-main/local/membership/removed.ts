import type { MemberStatus } from '@shared/contract/members';
import type { NamedMember } from '../../etcd/calls/cluster';
import { isUnused } from '../data/missing-data';
import { clusterIdIn, listsMember, memberIdIn } from '../data/identity';
import type { LocalNode } from '../node/node';
import { saysRemoved } from '../node/node-fate';
import { memberOf } from '../node/member-of';

/** What it needs of its cluster. */
interface Listed {
  readonly nodes: readonly LocalNode[];
  readonly recovery: { readonly isUnfinished: boolean };
}

/** Learns from a member list which nodes were removed with etcdctl, and which were added again. `by` is the member that sent it. */
export function noteListed(
  { nodes, recovery }: Listed,
  members: readonly NamedMember[],
  by: Pick<MemberStatus, 'leader' | 'clusterId'>,
): void {
  // The first node of a recovery lists only itself, and the old data may still be put back.
  if (recovery.isUnfinished) return;
  for (const node of nodes) {
    const member = memberOf(node, members);
    // A new member has no name until it starts, and the others may have no quorum without it.
    // The node can become that member only when its old data is gone.
    if (member?.name === '') node.notes.noteRemoved(node.isRemoved && !isUnused(node.dataFolder));
    // A node can learn of its removal before the member that was asked does.
    else if (by.leader !== null)
      node.notes.noteRemoved(saysRemoved(node.record.fate) || (!member && !isOfOther(node, by.clusterId)));
  }
}

/** Whether the node's data is from another cluster, as after a restore by hand. Such a node was not removed, and may have the newer keys. */
function isOfOther({ dataFolder }: LocalNode, clusterId: string): boolean {
  const own = clusterIdIn(dataFolder);
  return own !== null && own !== clusterId;
}

/**
 * Takes back the removal of nodes that the data of all others lists, as after that data was put back from a backup. The others might
 * have no quorum without them, and could then never say so. Does nothing while a node runs.
 */
export function noteListedOnDisk(nodes: readonly LocalNode[]): void {
  const others = nodes.filter(({ isRemoved }) => !isRemoved);
  if (others.length === 0 || nodes.some(({ lives }) => lives)) return;
  for (const node of nodes.filter(({ isRemoved }) => isRemoved)) {
    const id = memberIdIn(node.dataFolder);
    if (id !== null && others.every(({ dataFolder }) => listsMember(dataFolder, id)))
      node.notes.noteRemoved(false);
  }
}
