import { computed, type ComputedRef, type Ref } from 'vue';

/** Follows `value`, except while a recovery runs: what the cluster tells then is about its new data, not about what is lost. */
export function asBefore<T>(value: () => T, isRunning: Readonly<Ref<boolean>>): ComputedRef<T> {
  return computed((before) => (before !== undefined && isRunning.value ? before : value()));
}
