import type { NodeRole } from '@shared/contract/health';

/**
 * What the member at one of so many endpoints does, in a cluster of so many members (null while that is not known), which may
 * not all be among them. As `roleHintOf`.
 */
export function endpointHintOf(
  role: NodeRole,
  endpoints: number,
  members: number | null,
): NodeRole | 'leaderAlone' | 'leaderOnlyEndpoint' {
  if (members === 1) return roleHintOf(role, members);
  return role === 'leader' && endpoints === 1 ? 'leaderOnlyEndpoint' : role;
}

/** What a member with this role does, in a cluster of this many members: the part of the key below `members.roleHint`. */
export function roleHintOf(role: NodeRole, members: number): NodeRole | 'leaderAlone' {
  return role === 'leader' && members === 1 ? 'leaderAlone' : role;
}
