import type { MemberHealth } from '@shared/contract/health';
import type { Cluster } from '@shared/contract/local';
import type { MemberRow, MembersReport } from '@shared/contract/members';
import type { ClusterNode } from '@shared/contract/nodes';
import { isAlive, isDataGone, isStalled } from '@shared/local/running';
import type { Named, TextsIn, Words } from '../i18n/text';

/** A member as the ring shows it: its health, its latest answer, and its process. */
export interface MemberView extends Pick<
  MemberHealth,
  'id' | 'name' | 'role' | 'term' | 'isVoter' | 'isCutOff'
> {
  /** null for a member of a remote cluster, whose process we do not control. */
  readonly node: ClusterNode | null;
  readonly row: MemberRow | null;
  readonly behind: bigint | null;
  /** Set for a remote member that is not asked, and that the others name as their leader. */
  readonly isNamedLeader?: boolean;
}

export interface NodeView extends MemberView {
  readonly node: ClusterNode;
}

/** All nodes of a cluster, in the cluster's order. Nodes and health arrive apart, so a node may have no health yet. */
export function viewNodes({ nodes }: Cluster, report: MembersReport | null): readonly NodeView[] {
  return nodes.map((node) => {
    const { name, clientUrl } = node;
    const health = report?.health.members.find(({ endpoint }) => endpoint === clientUrl);
    return {
      id: name,
      name,
      node,
      row: report?.rows.find(({ endpoint }) => endpoint === clientUrl) ?? null,
      role: isAlive(node) ? (health?.role ?? 'asking') : 'down',
      term: health?.term ?? null,
      behind: health?.behind ? BigInt(health.behind) : null,
      isVoter: health?.isVoter ?? !node.isLearner,
      isCutOff: health?.isCutOff ?? false,
    };
  });
}

/** Whether a member is known only from the member list. */
export function isUnasked({ role }: Pick<MemberView, 'role'>): boolean {
  return role === 'unknown' || role === 'unstarted';
}

/** The member that leads, if it is one of these. */
export function leaderOf<V extends MemberView>(nodes: readonly V[]): V | null {
  return nodes.find(({ role }) => role === 'leader') ?? null;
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
