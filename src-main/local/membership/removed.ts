import type { NamedMember } from '../../etcd/calls/cluster';
import type { LocalNode } from '../node/node';
import { saysRemoved } from '../node/node-fate';
import { memberOf } from './member-calls';

/** Learns from a member list which nodes were removed with etcdctl, and which were added again. */
export function noteListed(
  nodes: readonly LocalNode[],
  members: readonly NamedMember[],
  hasLeader: boolean,
): void {
  for (const node of nodes) {
    const member = memberOf(node, members);
    // A new member has no name until it starts, and the others may have no quorum without it.
    if (member?.name === '') node.noteRemoved(false);
    // A node can learn of its removal before the member that was asked does.
    else if (hasLeader) node.noteRemoved(!member || saysRemoved(node.record.fate));
  }
}
