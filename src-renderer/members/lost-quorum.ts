import type { FailureValue } from '@shared/contract/base/failures';
import { keepsStatus, mayHideLeader, type MembersState } from '@shared/contract/members';
import { computed, type ComputedRef } from 'vue';
import { useMembers } from './members';
import { quorumState } from './quorum';
import { conditionOf } from './remote-members';

/**
 * Why no member can answer a read now: NO_LEADER when those that answer are too few to elect a leader. null otherwise,
 * also during an election, which ends by itself.
 */
export function lostQuorum(members: MembersState | null): FailureValue | null {
  if (!members || members.leader !== null || members.clusters !== null) return null;
  if (mayHideLeader(members.rows)) return null;
  const voters = members.rows.filter(({ status, isUnlisted }) => !status?.isLearner && !isUnlisted);
  const answering = voters.filter((row) => keepsStatus(row) || (row.failure === null && row.status !== null));
  const up = new Set(answering.map(({ status, endpoint }) => status?.memberId ?? endpoint)).size;
  const [first] = answering;
  if (!first || quorumState(voters.length, up).kind !== 'lost') return null;
  return { code: 'NO_LEADER', data: { endpoint: first.endpoint } };
}

/** The same for the connection on show, live. */
export function useLostQuorum(): ComputedRef<FailureValue | null> {
  const members = useMembers();
  return computed(() => lostQuorum(members.state));
}

/** Why a first read has to wait: the quorum is lost, or no endpoint answers. A list says this instead of only that it loads. */
export function useReadDelay(): ComputedRef<FailureValue | null> {
  const members = useMembers();
  return computed(() => {
    const condition = conditionOf(members.state);
    const isSilent = condition.kind === 'dead' && !condition.answers && !condition.signIn;
    return isSilent ? (condition.endpoints[0]?.failure ?? null) : lostQuorum(members.state);
  });
}
