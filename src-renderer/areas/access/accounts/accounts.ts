import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { computed } from 'vue';
import { engine } from '../../../rpc/engine';
import { useLive } from '../../../rpc/live';

/** Follows the users and roles of a connection until the effect scope ends. */
export function useAccounts(connection: ConnectionRef) {
  const { state, error } = useLive((signal) => engine.access.watch({ connection }, { signal }));
  return {
    accounts: computed(() => state.value?.accounts ?? null),
    /** Why they are missing or may be out of date; null when they are current or still loading. */
    trouble: computed(() => error.value ?? state.value?.failure ?? null),
  };
}
