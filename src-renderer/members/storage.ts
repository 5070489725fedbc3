import type { MemberSpace } from '@shared/contract/storage';
import { defineStore } from 'pinia';
import { computed } from 'vue';
import { useConnection } from '../connection/current';
import { engine } from '../rpc/engine';
import { useLiveOf } from '../rpc/live';

/** The space of the current cluster's members. */
export const useStorage = defineStore('storage', () => {
  const connection = useConnection();
  const feed = useLiveOf(
    () => (connection.snapshot ? null : connection.ref),
    (to, signal) => engine.storage.watch({ connection: to }, { signal }),
    { batched: true },
  );
  return {
    state: computed(() => (feed.stale.value ? null : feed.state.value)),
    error: computed(() => feed.failure.value ?? feed.error.value),
  };
});

/** Whether a member has a quota that is more than an assumption. */
export function hasKnownQuota(member: MemberSpace): member is MemberSpace & { readonly quota: number } {
  return member.quota !== null && member.quotaSource !== 'assumed';
}
