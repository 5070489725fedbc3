import { computed, type ComputedRef, type Ref } from 'vue';

/**
 * Follows `value`, but keeps its last result while a recovery runs: the cluster then reports its new data, not what is
 * lost.
 */
export function frozenDuringRecovery<T>(value: () => T, isRunning: Readonly<Ref<boolean>>): ComputedRef<T> {
  return computed((before) => (before !== undefined && isRunning.value ? before : value()));
}
