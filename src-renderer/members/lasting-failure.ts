import type { FailureValue } from '@shared/contract/base/failures';
import { computed, type ComputedRef, onWatcherCleanup, ref, shallowRef, watch } from 'vue';
import { useStoppedCluster } from './stopped';

/** A failover with etcd's default timeouts is over within this time. Milliseconds. */
const FAILOVER_MS = 5000;
/** A server may accept each new watch and end it at once, so a shorter break does not end an interruption. Milliseconds. */
const BREAK_MS = 500;

/**
 * Why a live view is interrupted, once that has lasted longer than a failover. null until then, and for a stopped cluster, which has
 * its own notice.
 */
export function useLastingFailure(failure: () => FailureValue | null): ComputedRef<FailureValue | null> {
  const stopped = useStoppedCluster();
  const latest = shallowRef<FailureValue | null>(null);
  watch(
    failure,
    (now) => {
      if (now) latest.value = now;
      else if (latest.value) after(BREAK_MS, () => (latest.value = null));
    },
    { immediate: true },
  );
  const lasts = ref(false);
  watch(
    () => latest.value !== null && !stopped.value,
    (isFailing) => {
      lasts.value = false;
      if (isFailing) after(FAILOVER_MS, () => (lasts.value = true));
    },
    { immediate: true },
  );
  return computed(() => (lasts.value ? latest.value : null));
}

/** A timer that ends when the current watcher runs again or stops. */
function after(ms: number, run: () => void): void {
  const timer = setTimeout(run, ms);
  onWatcherCleanup(() => clearTimeout(timer));
}
