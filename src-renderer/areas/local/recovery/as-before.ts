import { computed, type ComputedRef, type Ref } from 'vue';

/** Follows `value`, except while a recovery runs: the cluster then reports its new data, not what is lost. */
export function asBefore<T>(value: () => T, isRunning: Readonly<Ref<boolean>>): ComputedRef<T> {
  return computed((before) => (before !== undefined && isRunning.value ? before : value()));
}
