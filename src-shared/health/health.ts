import { isMisconfigured, mayHaveCost, needsSignIn } from '../contract/base/refusals';
import type { Headline, Health, Quorum, ToldVacancy } from '../contract/health';
import { type Cluster, strandedNodes } from '../contract/local';
import {
  keepsStatus,
  knowsOnlyLearners,
  mayHideLeader,
  type MembersState,
  votersOf,
} from '../contract/members';
import { withoutRemoved } from '../contract/nodes';
import { quorumOf } from '../etcd/quorum';
import type { LeaderTrail } from './leader-trail';
import { localVerdict, type Past } from './local';
import { localMembers, type Member, remoteMembers, unaskedMembers } from './members';
import { isLeader, quorumAmong, unaskedVoters } from './quorum';

/** What is known besides the members' latest answers. A caller that asks only once can leave all of it out. */
export interface Known extends Past {
  /** null for a remote cluster. */
  readonly cluster?: Cluster | null;
  readonly trail?: LeaderTrail;
}

/** Works out the health of a cluster, local or remote, from its members' latest answers. */
export function healthOf(told: MembersState, { cluster = null, trail = [], ...past }: Known = {}): Health {
  const nodes = cluster ? localMembers(cluster, told, trail) : [];
  const members = cluster ? nodes : remoteMembers(told, trail);
  const others = cluster ? [] : unaskedMembers(told, members);
  const unasked = cluster
    ? unaskedVoters(told, true)
    : others.filter(({ role }) => role === 'unknown').length;
  const named = told.leader;
  const role = named && nodes.find((node) => isLeader(node, named))?.role;
  const leader = role === 'down' || role === 'paused' ? null : named;
  const state = { ...told, leader };

  const up = members.filter(({ isUp }) => isUp);
  const telling = up.flatMap(({ row }) => (row?.failure === null ? row : []));
  const isLeaderHidden = !leader && telling.length === 0 && mayHideLeader(state.rows);
  const quorum = quorumAmong(members, state, cluster);
  const outage = outageOf(state);
  const answering = state.rows.filter((row) => keepsStatus(row) || (row.status && !row.failure)).length;
  const vacancy = leader ? null : vacancyOf(state, members);
  const total = cluster ? withoutRemoved(cluster.nodes).length : remoteTotal(members, state);
  const stalled = telling.filter(({ isStalled }) => isStalled).length;
  const stranded = cluster ? strandedNodes(cluster, leader?.name ?? null).length : 0;
  const isLed = isLeaderHidden || (leader !== null && telling.every(({ status }) => status?.leader));
  const verdict = cluster
    ? localVerdict({ cluster, nodes, quorum, leader, vacancy }, past)
    : {
        headline: remoteHeadline(state, members, { outage, answering, isLeaderHidden }),
        vacancy,
        obstacle: null,
      };
  return {
    ...verdict,
    leader,
    isLeaderHidden,
    quorum,
    lostQuorum: lostQuorum(state, quorum, up),
    outage,
    answering,
    members: [...members, ...others].map(withoutSources),
    up: up.length,
    total,
    unasked,
    stalled,
    stranded,
    isWhole: up.length === total && isLed && stalled + stranded + unasked === 0,
  };
}

function remoteHeadline(
  state: MembersState,
  members: readonly Member[],
  { outage, answering, isLeaderHidden }: Pick<Health, 'outage' | 'answering' | 'isLeaderHidden'>,
): Headline {
  const { leader, list } = state;
  if (state.clusters) return { kind: 'clusters' };
  if (outage) return { kind: outage };
  if (answering === 0) return { kind: 'connecting' };
  if (isLeaderHidden) return { kind: 'untold' };
  if (!leader) return { kind: 'vacant', vacancy: vacancyOf(state, members) };
  const own = members.find(({ id }) => id === leader.memberId);
  // Without a member list, as from a learner, nobody can say that the ID is unknown.
  if (!own && list && leader.name === leader.memberId) return { kind: 'stranger', id: leader.memberId };
  return { kind: 'leads', leader: own?.role === 'leader' ? own.name : leader.name, term: leader.term };
}

function outageOf({ rows }: MembersState): Health['outage'] {
  const codes = rows.flatMap(({ failure }) =>
    failure && (needsSignIn(failure.code) || !keepsStatus({ failure })) ? failure.code : [],
  );
  if (rows.length === 0 || codes.length < rows.length) return null;
  if (codes.some(needsSignIn)) return 'signIn';
  const answers = codes.some(
    (code) => code === 'TOKEN_REFUSED' || isMisconfigured(code) || mayHaveCost(code),
  );
  return answers ? 'unusable' : 'unreachable';
}

/** What the members say while none is known to lead. */
function vacancyOf(state: MembersState, members: readonly Member[]): ToldVacancy {
  const { rows } = state;
  if (knowsOnlyLearners(rows)) return 'unknown';
  const heard = members.flatMap(({ isUp, row }) =>
    isUp && row?.failure === null && row.status?.raftTerm ? row.status : [],
  );
  if (heard.length === 0 && (!rows.some(keepsStatus) || mayHideLeader(rows))) return 'unknown';
  const isSilent = (memberId: string) => {
    const member = members.find(({ row }) => row?.status?.memberId === memberId);
    return member?.role !== 'down' && !heard.some((status) => status.memberId === memberId);
  };
  if (heard.some(({ leader }) => leader !== null && isSilent(leader))) return 'silent';
  const voters = votersOf(state) ?? [];
  // What a local node does is known without its answer.
  const unheard = voters.filter(
    ({ node, memberId }) => node === null && !heard.some((status) => status.memberId === memberId),
  );
  return unheard.length >= quorumOf(voters.length) ? 'noneKnown' : 'none';
}

function lostQuorum(state: MembersState, quorum: Quorum, [first]: readonly Member[]): Health['lostQuorum'] {
  if (!first || state.leader || state.clusters || mayHideLeader(state.rows)) return null;
  const isLost = quorum.kind === 'lost' && quorum.missing > quorum.untold;
  return isLost ? { code: 'NO_LEADER', data: { endpoint: first.endpoint } } : null;
}

/** The list tells, unless it lacks a member that answers. Without a list, the endpoints show how many members to expect. */
function remoteTotal(members: readonly Member[], { list }: MembersState): number {
  const asked = members.filter(({ role }) => role !== 'unlisted');
  const seen = asked.filter(({ row }) => row?.status).length;
  return Math.max(seen, list?.length ?? asked.length);
}

function withoutSources(member: Member): Health['members'][number] {
  const { id, name, endpoint, endpoints, role, term, behind, isUp, isVoter, isCutOff } = member;
  return { id, name, endpoint, endpoints, role, term, behind, isUp, isVoter, isCutOff };
}
