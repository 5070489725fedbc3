import type { Cluster } from '@shared/contract/local';
import type { ClusterNode, NodeState } from '@shared/contract/nodes';
import { keepsStatus, type MemberRow, type MembersState, votersOf } from '@shared/contract/members';
import { reachOf, worstTrouble } from '@shared/contract/links';
import type { Named, TextsIn, Words } from '../i18n/text';
import { lag, leadingRow, type LeaderTrail } from './over-time/leader-trail';
import { quorumOf } from '@shared/etcd/quorum';
import { isAlive, isDataGone, isLosingData, isStalled } from '@shared/local/running';
import { quorumState, type Quorum } from './quorum';
import { isVoter, roleOf, rowOf, serves, type Leader, type NodeRole } from './role';

/** A member as the ring shows it, whether its process is ours or runs elsewhere. */
export interface MemberView {
  /** Unique in its ring, and stable while the member exists. */
  readonly id: string;
  readonly name: string;
  /** null for a member of a remote cluster, whose process we do not control. */
  readonly node: ClusterNode | null;
  readonly row: MemberRow | null;
  readonly role: NodeRole;
  /** Raft term from its last answer; null while it does not answer. */
  readonly term: string | null;
  /** Number of entries its last known index is behind the leader's: see `lag`. */
  readonly behind: bigint | null;
  /** Whether it runs and cut links keep it from a majority, as far as we cut them. */
  readonly isCutOff: boolean;
}

/** A node as the window shows it: its process, its answers, and the role that follows from both. */
export interface NodeView extends MemberView {
  readonly node: ClusterNode;
}

/** All nodes of a cluster, in the cluster's order. */
export function viewNodes(
  cluster: Cluster,
  members: MembersState | null,
  trail: LeaderTrail = [],
): readonly NodeView[] {
  const rows = members?.rows ?? [];
  const leader = members?.leader ?? null;
  const leading = leadingRow(rows, leader);
  return cluster.nodes.map((node) => {
    const row = rowOf(node, rows);
    const role = roleOf(node, row, leader);
    const answers = serves(role) || role === 'candidate' || role === 'cutoff';
    const latest = row && keepsStatus(row) ? null : row?.status;
    return {
      id: node.name,
      name: node.name,
      node,
      row,
      role,
      term: answers ? (latest?.raftTerm ?? (role === 'leader' ? (leader?.term ?? null) : null)) : null,
      behind: leader && !node.isRemoved ? lag(row, leading, answers, trail) : null,
      isCutOff: isAlive(node) && !node.isRemoved && isCutOff(cluster, node.name, members),
    };
  });
}

function isCutOff({ faults, nodes }: Cluster, name: string, members: MembersState | null): boolean {
  const all = faults.map(({ fault }) => fault);
  const isCut = (from: string, to: string) => worstTrouble(all, from, to)?.kind === 'cut';
  const names =
    votersOf(members)?.map(({ node }) => node) ??
    nodes.filter((node) => isVoter({ node, row: null })).map((node) => node.name);
  const reached = names.filter((other) => other === null || (!isCut(name, other) && !isCut(other, name)));
  return reached.length < quorumOf(names.length);
}

/** The current leader, as the window shows it. */
export function leaderOf<V extends MemberView>(nodes: readonly V[]): V | null {
  return nodes.find(({ role }) => role === 'leader') ?? null;
}

/**
 * Who leads a local cluster, by what its members say. It may run outside Quorate. A node of ours that is down or paused
 * leads no more, even while the others still name it.
 */
export function leaderNamed(nodes: readonly NodeView[], members: MembersState | null): Leader {
  const leader = members?.leader ?? null;
  const role = leader && ownNode(nodes, leader)?.role;
  return role === 'down' || role === 'paused' ? null : leader;
}

function ownNode(nodes: readonly NodeView[], leader: NonNullable<Leader>): NodeView | null {
  const isIt = ({ name, row }: NodeView) =>
    row?.status ? row.status.memberId === leader.memberId : name === leader.name;
  return nodes.find(isIt) ?? null;
}

/** Whether a node is unhealthy for no other reason than that it is cut off from the leader. */
export function isLeaderlessByCut({ node, isCutOff }: MemberView): boolean {
  if (!isCutOff || node?.state.kind !== 'unhealthy') return false;
  return isStalled(node.state) || node.state.reason.trouble === 'no-leader';
}

/** Whether a node has a problem that its details explain. */
export function needsLook({ node }: NodeView): boolean {
  return ['unhealthy', 'exited', 'crashed', 'failed'].includes(node.state.kind);
}

/**
 * How many more failures the cluster tolerates, from its voting nodes that serve or could. Members that are none of our
 * nodes vote, too. Whether they are up is known only as far as a leader needs them.
 */
export function quorumOfNodes(
  nodes: readonly NodeView[],
  members: MembersState | null,
  cluster?: Pick<Cluster, 'faults' | 'tuning'> | null,
): Quorum {
  const voting = nodes.filter(isVoter);
  const could = voting
    .filter(({ node }) => !isStalled(node.state))
    .filter(
      ({ role, node }) =>
        serves(role) || role === 'untold' || (role === 'candidate' && !isShutOut(node.state)),
    );
  // Nodes that do not reach each other cannot agree.
  const { following: up, all: linked } = reachOf(
    cluster?.faults.map(({ fault }) => fault) ?? [],
    could.map(({ name }) => name),
    cluster?.tuning.electionMs,
  );
  // A node that is about to end cannot make up for another failure.
  const all = linked - could.filter(({ node }) => isLosingData(node.state) || node.diskFails).length;
  const listed = votersOf(members);
  // A member never goes back to being a learner, so a list that says so is from before its promotion.
  const promoted = voting.filter(({ row }) =>
    members?.list?.some(({ memberId, isLearner }) => isLearner && memberId === row?.status?.memberId),
  );
  // Nodes that are still to join are no members yet, also where nobody lists those.
  const known = listed ?? voting.filter(({ node }) => node.joins === null);
  const voters = Math.max(known.length + promoted.length, up);
  const outside = listed?.filter(({ node }) => node === null) ?? [];
  const others = outside.length;
  const leader = leaderNamed(nodes, members);
  const assumed = members?.rows.some(keepsStatus) && ({ isAssumed: true } as const);
  if (!leader) return { ...quorumState(voters, up, others, all), ...assumed };
  const leading = ownNode(nodes, leader) ? 0 : 1;
  // A member gets its name when it first starts.
  const started = Math.max(leading, outside.filter(({ name }) => name !== '').length);
  const helping = Math.min(others, started, Math.max(leading, quorumOf(voters) - up));
  return { ...quorumState(voters, up + helping, others - helping, all + helping), ...assumed };
}

/** Whether too few voters run and reach each other to have a leader. That is known even when none of them answers. */
export function lacksQuorum(nodes: readonly NodeView[], { needed, untold }: Quorum): boolean {
  const able = nodes.filter((view) => isVoter(view) && isRunningNode(view) && !view.isCutOff);
  return able.length + untold < needed;
}

/** Whether a node's process lives and is not paused. */
export function isRunningNode({ node, role }: NodeView): boolean {
  return isAlive(node) && role !== 'paused';
}

/** Whether the others cannot reach a node, so that it elects no leader with them. */
function isShutOut(state: NodeState): boolean {
  return state.kind === 'unhealthy' && state.reason.trouble === 'peer-port-taken';
}

/** Whether a node that does not run yet is about to start as a new member. */
export function isJoining({ state, busy, joins }: ClusterNode): boolean {
  return state.kind === 'stopped' && busy && joins !== null;
}

/** The word for what a node's process does. */
export function stateWord(node: ClusterNode): Words {
  const { state } = node;
  const word = (key: TextsIn<'members.state'>, named: Named = {}): Words => ({
    key: `members.state.${key}`,
    named,
  });
  if (isJoining(node)) return word('joining');
  if (isDataGone(state)) return word('dataGone');
  if (node.isRemoved) return word('removed');
  if (state.kind === 'crashed')
    return state.byUs ? word('killed') : word('crashed', { signal: state.signal });
  if (state.kind === 'exited' && state.code !== null) return word('exitedCode', { code: state.code });
  return word(state.kind);
}
