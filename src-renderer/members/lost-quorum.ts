import type { FailureValue } from '@shared/contract/base/failures';
import { computed, type ComputedRef } from 'vue';
import { useMembers } from './members';

/** Why no member of the shown connection can answer a read now: NO_LEADER when too few answer to elect a leader. */
export function useLostQuorum(): ComputedRef<FailureValue | null> {
  const members = useMembers();
  return computed(() => members.state?.health.lostQuorum ?? null);
}

/** Why a first read has to wait: the quorum is lost, or no endpoint answers. A list says this instead of only that it loads. */
export function useReadDelay(): ComputedRef<FailureValue | null> {
  const members = useMembers();
  return computed(() => {
    const { state } = members;
    if (!state) return null;
    return state.health.outage === 'unreachable' ? (state.rows[0]?.failure ?? null) : state.health.lostQuorum;
  });
}
