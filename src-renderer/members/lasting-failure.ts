import type { FailureValue } from '@shared/contract/base/failures';
import { computed, type ComputedRef, ref, watch } from 'vue';
import { useStoppedCluster } from './stopped';

/** A failover with etcd's default timeouts is over within this time. Milliseconds. */
const FAILOVER_MS = 5000;

/**
 * Why a live view is interrupted, once that has lasted longer than a failover. null until then, and for a stopped cluster, which has
 * its own notice.
 */
export function useLastingFailure(failure: () => FailureValue | null): ComputedRef<FailureValue | null> {
  const stopped = useStoppedCluster();
  const lasts = ref(false);
  watch(
    () => failure() !== null && !stopped.value,
    (isFailing, _, onCleanup) => {
      lasts.value = false;
      if (!isFailing) return;
      const timer = setTimeout(() => (lasts.value = true), FAILOVER_MS);
      onCleanup(() => clearTimeout(timer));
    },
    { immediate: true },
  );
  return computed(() => (lasts.value ? failure() : null));
}
