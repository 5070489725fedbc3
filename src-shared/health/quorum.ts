import { type Leader, type Quorum, serves } from '../contract/health';
import { reachOf } from '../contract/links';
import type { Cluster } from '../contract/local';
import { keepsStatus, type MembersState, votersOf } from '../contract/members';
import { quorumOf } from '../etcd/quorum';
import { isLosingData, isStalled } from '../local/running';
import type { Member } from './members';

/** How many voters are certainly none of `members`: no local node runs them, or no endpoint leads to them. */
export function unaskedVoters(state: MembersState, isLocal: boolean): number {
  const voters = votersOf(state) ?? [];
  if (isLocal) return voters.filter(({ node }) => node === null).length;
  const asked = state.rows.map(({ status }) => status?.memberId);
  // An endpoint that never answered may lead to any voter.
  const unknown = asked.filter((memberId) => memberId === undefined).length;
  return Math.max(0, voters.filter(({ memberId }) => !asked.includes(memberId)).length - unknown);
}

/** Whether a member is that leader. A local node that hides its status is known by its name. */
export function isLeader({ name, row }: Member, leader: Leader): boolean {
  return row?.status ? row.status.memberId === leader.memberId : name === leader.name;
}

/** Counts the voters that serve or could. Voters that are not asked count as up only as far as a leader needs them. */
export function quorumAmong(
  members: readonly Member[],
  state: MembersState,
  cluster: Cluster | null,
): Quorum {
  const { leader, list, rows } = state;
  const voting = members.filter(({ isVoter }) => isVoter);
  const able = voting.filter(canVote);
  // Nodes that do not reach each other cannot agree. `linked` still agree when any one of them fails.
  const { following, all: linked } = cluster
    ? reachOf(
        cluster.faults.map(({ fault }) => fault),
        able.map(({ name }) => name),
        cluster.tuning.electionMs,
      )
    : { following: able.length, all: able.length };
  // A node that is about to end cannot make up for another failure.
  const failing = able.filter(({ node }) => node && (isLosingData(node.state) || node.diskFails)).length;
  // A member never goes back to being a learner, so a list that says so is from before its promotion.
  const promoted = voting.filter(({ row }) =>
    list?.some(({ memberId, isLearner }) => isLearner && memberId === row?.status?.memberId),
  );
  const listed = votersOf(state);
  const known = listed ?? voting.filter(({ node }) => !node?.joins);
  const voters = Math.max(known.length + promoted.length, following);
  const needed = quorumOf(voters);

  const unasked = unaskedVoters(state, cluster !== null);
  const leading = leader && !members.some((member) => isLeader(member, leader)) ? 1 : 0;
  // A member gets its name when it first starts.
  const unstarted = listed?.filter(({ name, node }) => name === '' && node === null).length ?? 0;
  const wanted = Math.max(leading, Math.min(unasked - unstarted, needed - following));
  const helping = leader ? Math.min(unasked, wanted) : 0;
  const up = following + helping;
  return {
    kind: up === 0 ? 'none-up' : up < needed ? 'lost' : 'held',
    voters,
    needed,
    up,
    missing: Math.max(0, needed - up),
    spare: Math.max(0, Math.min(following, linked - failing) + helping - needed),
    untold: unasked - helping,
    isAssumed: rows.some(keepsStatus),
  };
}

function canVote({ role, node }: Member): boolean {
  if (node && isStalled(node.state)) return false;
  if (role !== 'candidate') return serves(role) || role === 'untold' || role === 'proxy';
  // The others cannot reach a node whose peer port is taken.
  return !(node?.state.kind === 'unhealthy' && node.state.reason.trouble === 'relay-port-taken');
}
