import type { MembersState } from '@shared/contract/members';
import { defineStore } from 'pinia';
import { usePendingActions } from '../actions/pending-actions';
import { engine } from '../rpc/engine';
import { useLiveOf } from '../rpc/live';
import { computed } from 'vue';
import { useConnection } from '../connection/current';
import { type Divergence, nextDivergence } from './over-time/divergence';

/** The latest status of each member of the connection and their health, live; nothing while the engine does not tell it. */
export const useMembers = defineStore('members', () => {
  const { run } = usePendingActions();
  const connection = useConnection();
  const feed = useLiveOf(
    () => connection.ref,
    (to, signal) => engine.members.watch({ connection: to }, { signal }),
    { batched: true, isOutcome },
  );

  /** Polls every member now; a failure becomes a toast. */
  function refresh(): Promise<boolean> {
    const to = connection.ref;
    if (!to) return Promise.resolve(false);
    return run('refresh', () => engine.members.refresh({ connection: to }));
  }

  const state = computed(() => (feed.stale.value ? null : feed.state.value));

  const compared = computed<Divergence | null>((before) => nextDivergence(before ?? null, state.value));
  const divergence = computed(() => (compared.value?.isConfirmed ? compared.value : null));

  return { state, divergence, failure: feed.failure, error: feed.error, stale: feed.stale, refresh };
});

/** Whether an election is won, or the last member that was missing knows the leader. */
function isOutcome(now: MembersState, before: MembersState): boolean {
  const isWhole = ({ rows }: MembersState) => rows.every(({ status, failure }) => !failure && status?.leader);
  return (
    now.leader !== null && (now.leader.term !== before.leader?.term || (isWhole(now) && !isWhole(before)))
  );
}
