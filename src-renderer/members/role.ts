import { type ClusterNode, isServing } from '@shared/contract/nodes';
import { keepsStatus, type MemberRow, type MembersState } from '@shared/contract/members';

/**
 * The role of a node, as far as its process and its own answers show. `asking`: nothing is known yet of what the
 * member answers. `untold`: it answers but hides its status from this user. `starting`: the process is alive
 * and has not answered yet. `silent`: it should answer and does not. `cutoff`: it still thinks it leads, in a
 * term that has ended. `candidate`: it knows no leader, so it is campaigning. `proxy`: etcd's gRPC proxy, which passes each
 * call to any member. `unlisted`: the cluster does not list the member that last answered there.
 */
export type NodeRole =
  | 'leader'
  | 'follower'
  | 'candidate'
  | 'learner'
  | 'unlisted'
  | 'paused'
  | 'cutoff'
  | 'starting'
  | 'asking'
  | 'untold'
  | 'proxy'
  | 'silent'
  | 'down';

export type Leader = MembersState['leader'];

/** The node's row. Rows are matched by endpoint, or by name when the endpoint differs in spelling from ours. */
export function rowOf(node: ClusterNode, rows: readonly MemberRow[]): MemberRow | null {
  return (
    rows.find(({ endpoint }) => endpoint === node.clientUrl) ??
    rows.find(({ name }) => name === node.name) ??
    null
  );
}

/** Decides the role from the process, the member's latest answer, and the leader according to all answers. */
export function roleOf(node: ClusterNode, row: MemberRow | null, leader: Leader): NodeRole {
  switch (node.state.kind) {
    case 'stopped':
    case 'exited':
    case 'crashed':
    case 'failed':
      return 'down';
    case 'paused':
      return 'paused';
    case 'starting':
      return row?.status && !row.failure ? memberRole(row, row.status, leader) : 'starting';
    case 'up':
    case 'unhealthy':
    case 'stopping':
      if (!row) return 'asking';
      if (keepsStatus(row)) return roleByLog(node, row, leader);
      if (!row.status) return node.state.kind === 'unhealthy' ? 'silent' : 'starting';
      return row.failure ? 'silent' : memberRole(row, row.status, leader);
  }
}

/** Whether a node last answered as a learner. Its record knows that when authentication has hidden its status since the app started. */
export function isLearner({
  node,
  row,
}: {
  readonly node: ClusterNode;
  readonly row: MemberRow | null;
}): boolean {
  return row?.status?.isLearner ?? node.isLearner;
}

/** Whether a node has a vote, up or not. A joining node counts only once it has answered as a voter. */
export function isVoter(view: Parameters<typeof isLearner>[0]): boolean {
  const { node, row } = view;
  const isNewcomer = node.joins !== null && !row?.status;
  return !isLearner(view) && !node.isRemoved && !isNewcomer;
}

/** The role of a node that serves and keeps its status to itself: its log tells whether it knows the leader. */
function roleByLog(node: ClusterNode, row: MemberRow, leader: Leader): NodeRole {
  if (node.name === leader?.name) return 'leader';
  if (isLearner({ node, row })) return 'learner';
  if (node.state.kind === 'unhealthy' && !isServing(node.state)) return 'candidate';
  return leader ? 'follower' : 'untold';
}

/** Decides the role of a remote member, whose process is unknown. */
export function remoteRoleOf(row: MemberRow, leader: Leader, isProxied: boolean): NodeRole {
  const { status, failure } = row;
  if (row.hidden?.hasLeader === false) return 'candidate';
  if (keepsStatus(row)) return isProxied ? 'proxy' : 'untold';
  if (failure) return row.isUnlisted ? 'unlisted' : 'silent';
  if (!status) return 'asking';
  return isProxied ? 'proxy' : memberRole(row, status, leader);
}

function memberRole(row: MemberRow, status: NonNullable<MemberRow['status']>, leader: Leader): NodeRole {
  if (status.isLearner) return row.isUnlisted ? 'unlisted' : 'learner';
  if (status.memberId === leader?.memberId) return 'leader';
  if (status.leader === null) return 'candidate';
  if (status.leader !== status.memberId) return 'follower';
  if (status.raftTerm === null) return 'untold';
  return leader && BigInt(leader.term) > BigInt(status.raftTerm) ? 'cutoff' : 'leader';
}

/** Whether a member with this role takes part in the cluster now and counts as up. */
export function serves(role: NodeRole): boolean {
  return role === 'leader' || role === 'follower' || role === 'learner';
}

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

/** What a member with this role does, in a cluster of so many members: the part of the key below `members.roleHint`. */
export function roleHintOf(role: NodeRole, members: number): NodeRole | 'leaderAlone' {
  return role === 'leader' && members === 1 ? 'leaderAlone' : role;
}
