import type { NamedMember } from '../../etcd/calls/cluster';
import { isUnused } from '../data/missing-data';
import type { LocalNode } from '../node/node';
import { saysRemoved } from '../node/node-fate';
import { memberOf } from '../node/member-of';

/** What it needs of its cluster. */
interface Listed {
  readonly nodes: readonly LocalNode[];
  readonly recovery: { readonly isUnfinished: boolean };
}

/** Learns from a member list which nodes were removed with etcdctl, and which were added again. */
export function noteListed(
  { nodes, recovery }: Listed,
  members: readonly NamedMember[],
  hasLeader: boolean,
): void {
  // The first node of a recovery lists only itself, and the old data may still be put back.
  if (recovery.isUnfinished) return;
  for (const node of nodes) {
    const member = memberOf(node, members);
    // A new member has no name until it starts, and the others may have no quorum without it.
    // The node can become that member only when its old data is gone.
    if (member?.name === '') node.noteRemoved(node.isRemoved && !isUnused(node.dataFolder));
    // A node can learn of its removal before the member that was asked does.
    else if (hasLeader) node.noteRemoved(!member || saysRemoved(node.record.fate));
  }
}
