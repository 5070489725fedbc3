import type { NodeRole } from '@shared/contract/health';

/** What a member with this role does, in a cluster of this many members: the part of the key below `members.roleHint`. */
export function roleHintOf(role: NodeRole, members: number): NodeRole | 'leaderAlone' {
  return role === 'leader' && members === 1 ? 'leaderAlone' : role;
}
