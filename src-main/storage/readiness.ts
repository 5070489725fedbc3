import type { FailureValue } from '@shared/contract/base/failures';
import {
  keepsStatus,
  type MembersState,
  type MemberStatus,
  onePerMember,
  raisedAlarms,
} from '@shared/contract/members';
import { healthOf } from '@shared/health/health';
import { Failure } from '../base/failure';
import type { MembersSource } from '../members/source';

/** A member that answers, with its latest status. */
export interface Answering extends MemberStatus {
  readonly name: string;
  readonly endpoint: string;
  readonly isLeader: boolean;
  /** When the status was read; ISO 8601. */
  readonly at: string;
}

/** Each member once. None while the endpoints lead to different clusters. */
export function answeringIn({ rows, leader, clusters }: MembersState): Answering[] {
  if (clusters) return [];
  return onePerMember(
    rows.flatMap(({ name, endpoint, status, failure, at, isUnlisted }) =>
      status && at && !failure && !isUnlisted
        ? [{ ...status, name, endpoint, at, isLeader: status.memberId === leader?.memberId }]
        : [],
    ),
  );
}

/** Asks the members now. Those of a remote cluster are asked only while somebody listens. */
export async function askMembers(source: MembersSource): Promise<MembersState> {
  const listening = source.state.onChange(() => undefined);
  try {
    await source.refresh();
    return source.state.value;
  } finally {
    await listening.dispose();
  }
}

/** As `askMembers`, but fails with what `objection` finds. */
export async function askUnless(
  source: MembersSource,
  objection: (state: MembersState) => FailureValue | null,
): Promise<MembersState> {
  const state = await askMembers(source);
  const found = objection(state);
  if (found) throw new Failure(found.code, found.data);
  return state;
}

/** The names of the members that no endpoint leads to. */
export function unreachedIn(state: MembersState): string[] {
  return healthOf(state).members.flatMap(({ role, name }) => (role === 'unknown' ? name : []));
}

/** Why no single voter can be asked for anything; null when one can. */
export function obstacleIn(state: MembersState): FailureValue | null {
  const { clusters, isProxied, rows } = state;
  if (clusters) return { code: 'DIFFERENT_CLUSTERS', data: { clusters } };
  if (isProxied) return { code: 'THROUGH_PROXY', data: {} };
  if (answeringIn(state).some(({ isLearner }) => !isLearner)) return null;
  const failed = rows.find(keepsStatus) ?? rows.find(({ failure }) => failure);
  return failed?.failure ?? { code: 'LEARNER', data: { endpoint: rows[0]?.endpoint ?? '' } };
}

/** Why the cluster should not do without a voter for a while; null when it can. NOSPACE is no reason, as this is its cure. */
export function hindranceIn(state: MembersState): FailureValue | null {
  const obstacle = obstacleIn(state);
  if (obstacle) return obstacle;
  if (isCorrupt(state)) return { code: 'CORRUPT', data: {} };
  if (!state.leader && answeringIn(state).every(({ leader }) => leader === null))
    return { code: 'NO_LEADER', data: { endpoint: '' } };
  const isStalled = (at: string) => state.rows.some((row) => row.endpoint === at && row.isStalled);
  const unwell = healthOf(state).members.find(
    ({ isVoter, role, endpoint }) =>
      isVoter && (!['leader', 'follower', 'unknown'].includes(role) || isStalled(endpoint)),
  );
  return unwell ? { code: 'MEMBER_UNHEALTHY', data: { member: unwell.name } } : null;
}

/** Whether the alarm CORRUPT is raised. */
export function isCorrupt(state: MembersState): boolean {
  return raisedAlarms(answeringIn(state)).some(({ kind }) => kind === 'corrupt');
}
