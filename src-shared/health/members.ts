import { type Leader, type MemberHealth, type NodeRole, serves } from '../contract/health';
import { worstTrouble } from '../contract/links';
import type { Cluster } from '../contract/local';
import {
  keepsStatus,
  type ListedMember,
  type MemberRow,
  type MembersState,
  type MemberStatus,
  votersOf,
} from '../contract/members';
import { type ClusterNode, isServing, voterNodes } from '../contract/nodes';
import { quorumOf } from '../etcd/quorum';
import { isAlive } from '../local/running';
import { lag, type LeaderTrail, leadingRow } from './leader-trail';

/** A member's health, with the row and the local node that it comes from. */
export interface Member extends MemberHealth {
  readonly row: MemberRow | null;
  readonly node: ClusterNode | null;
}

export interface LocalMember extends Member {
  readonly node: ClusterNode;
}

/** All nodes of a cluster, in the cluster's order. */
export function localMembers(cluster: Cluster, state: MembersState, trail: LeaderTrail): LocalMember[] {
  const { rows, leader } = state;
  return cluster.nodes.map((node) => {
    const { name, clientUrl, isRemoved } = node;
    const row = rows.find(({ endpoint }) => endpoint === clientUrl) ?? null;
    const role = localRole(node, row, state);
    const shownTerm = row && !keepsStatus(row) ? row.status?.raftTerm : null;
    const isNewcomer = node.joins !== null && !row?.status;
    return {
      id: name,
      name,
      endpoint: clientUrl,
      endpoints: [clientUrl],
      role,
      term: takesPart(role) ? (shownTerm ?? (role === 'leader' ? leader?.term : null) ?? null) : null,
      behind: leader && !isRemoved ? lag(row, leadingRow(rows, leader), takesPart(role), trail) : null,
      // A node that was removed while it was cut off still answers, and a paused one takes a while to miss a call.
      isUp: row !== null && isUp(row) && !isRemoved && role !== 'paused',
      isVoter: !(row?.status ?? node).isLearner && !isRemoved && !isNewcomer,
      isCutOff: isAlive(node) && !isRemoved && isCutOff(cluster, name, state),
      row,
      node,
    };
  });
}

/** Groups the endpoints of a connection into members, in order. */
export function remoteMembers(state: MembersState, trail: LeaderTrail): Member[] {
  const { rows, leader, list } = state;
  const idOf = (row: MemberRow) => memberIdOf(row, state) ?? row.endpoint;
  return rows.flatMap((first) => {
    const group = rows.filter((each) => idOf(each) === idOf(first));
    if (first !== group[0]) return [];
    const row = group.find(({ failure }) => failure === null) ?? group.find(keepsStatus) ?? first;
    const role = remoteRole(row, state);
    const answers = row.failure === null && takesPart(role);
    const listed = list?.find(({ memberId }) => memberId === idOf(row));
    return {
      id: idOf(row),
      name: listed && !row.status ? listedName(listed, list ?? []) : row.name || hostOf(row.endpoint),
      endpoint: row.endpoint,
      endpoints: group.map(({ endpoint }) => endpoint),
      role,
      term: answers ? (row.status?.raftTerm ?? null) : null,
      // A silent member may have gone on where only we cannot reach it.
      behind: leader && answers ? lag(row, leadingRow(rows, leader), answers, trail) : null,
      isUp: isUp(row),
      isVoter: !(row.status ?? listed)?.isLearner && !row.isUnlisted,
      isCutOff: false,
      row,
      node: null,
    };
  });
}

/** The listed members of a remote cluster that are none of `asked`. */
export function unaskedMembers({ list }: MembersState, asked: readonly Member[]): Member[] {
  const unasked = list?.filter(({ memberId }) => !asked.some(({ id }) => id === memberId)) ?? [];
  return unasked.map((member) => ({
    id: member.memberId,
    name: listedName(member, list ?? []),
    endpoint: member.clientUrls[0] ?? '',
    endpoints: [],
    // A member gets its name when it first starts.
    role: member.name === '' ? 'unstarted' : 'unknown',
    term: null,
    behind: null,
    isUp: false,
    isVoter: !member.isLearner,
    isCutOff: false,
    row: null,
    node: null,
  }));
}

/** etcd lets members share a name, such as `default`. The start of their IDs then tells them apart. One without a name goes by its ID. */
export function listedName(
  { name, memberId }: Pick<ListedMember, 'name' | 'memberId'>,
  all: readonly Pick<ListedMember, 'name'>[],
): string {
  if (name === '') return memberId;
  return all.filter((each) => each.name === name).length > 1 ? `${name} (${memberId.slice(0, 6)})` : name;
}

/** The member that answered at an endpoint, or else the only one that advertises it. */
function memberIdOf({ status, hidden, endpoint }: MemberRow, { list }: MembersState): string | undefined {
  const advertising = list?.filter(({ clientUrls }) => clientUrls.includes(endpoint)) ?? [];
  return (
    status?.memberId ?? hidden?.memberId ?? (advertising.length === 1 ? advertising[0]?.memberId : undefined)
  );
}

function hostOf(endpoint: string): string {
  return endpoint.replace(/^https?:\/\//, '');
}

/** Whether a node's process lives and is not paused. */
export function runs({ node, role }: LocalMember): boolean {
  return isAlive(node) && role !== 'paused';
}

function isUp(row: MemberRow): boolean {
  return keepsStatus(row) || (row.failure === null && row.status !== null && !row.isUnlisted);
}

function takesPart(role: NodeRole): boolean {
  return serves(role) || role === 'candidate' || role === 'cutoff';
}

function isCutOff({ faults, nodes }: Cluster, name: string, state: MembersState): boolean {
  const all = faults.map(({ fault }) => fault);
  const isCut = (from: string, to: string) => worstTrouble(all, from, to)?.kind === 'cut';
  const names = votersOf(state)?.map(({ node }) => node) ?? voterNodes(nodes).map((node) => node.name);
  const reached = names.filter((other) => other === null || (!isCut(name, other) && !isCut(other, name)));
  return reached.length < quorumOf(names.length);
}

function localRole(node: ClusterNode, row: MemberRow | null, { leader }: MembersState): NodeRole {
  const { kind } = node.state;
  if (!isAlive(node)) return 'down';
  if (kind === 'paused') return 'paused';
  if (row?.status && !row.failure) return roleByStatus(row, row.status, leader);
  if (kind === 'starting') return 'starting';
  if (!row) return 'asking';
  if (!keepsStatus(row)) return row.status || kind === 'unhealthy' ? 'silent' : 'starting';
  // It hides its status, so its log tells who leads, and its record whether it is a learner.
  if (node.name === leader?.name) return 'leader';
  if ((row.status ?? node).isLearner) return 'learner';
  if (kind === 'unhealthy' && !isServing(node.state)) return 'candidate';
  return leader ? 'follower' : 'untold';
}

function remoteRole(row: MemberRow, { leader, isProxied }: MembersState): NodeRole {
  if (row.hidden?.hasLeader === false) return 'candidate';
  if (keepsStatus(row)) return isProxied ? 'proxy' : 'untold';
  if (row.failure) return row.isUnlisted ? 'unlisted' : 'silent';
  if (!row.status) return 'asking';
  return isProxied ? 'proxy' : roleByStatus(row, row.status, leader);
}

function roleByStatus(row: MemberRow, status: MemberStatus, leader: Leader | null): NodeRole {
  if (status.isLearner) return row.isUnlisted ? 'unlisted' : 'learner';
  if (status.memberId === leader?.memberId) return 'leader';
  if (status.leader === null) return 'candidate';
  if (status.leader !== status.memberId) return 'follower';
  if (status.raftTerm === null) return 'untold';
  return leader && BigInt(leader.term) > BigInt(status.raftTerm) ? 'cutoff' : 'leader';
}
