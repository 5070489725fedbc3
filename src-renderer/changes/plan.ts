import type { PlanRequest, ReadyPlan, RowKind } from '@shared/contract/changes';
import { computed, ref, shallowRef, watch } from 'vue';
import { engine } from '../rpc/engine';
import { useLiveOf } from '../rpc/live';
import { announceFailure } from '../words/announce';

/** Rows by their indexes, or all rows of some kinds. */
export type Rows = { indexes: number[] } | { kinds: RowKind[] };

/** A plan in the engine, until the effect scope ends or `close` is called. */
export function usePlan(first: PlanRequest) {
  const request = shallowRef(first);
  /** Stands for the request as the stream's key, because a request can hold megabytes. */
  const attempt = ref(0);
  const isOpen = ref(true);
  const live = useLiveOf(
    () => (isOpen.value ? attempt.value : null),
    (_attempt, signal) => engine.changes.plan(request.value, { signal }),
  );
  const state = live.state;
  const ready = computed(() => (state.value?.phase === 'ready' && !live.stale.value ? state.value : null));

  /** The plan in which the user has checked or unchecked rows. */
  const chosenIn = ref<string | null>(null);
  const pendingChecks = ref(0);
  async function check(rows: Rows, isChecked: boolean): Promise<void> {
    const plan = ready.value?.plan;
    if (plan === undefined) return;
    chosenIn.value = plan;
    pendingChecks.value++;
    await engine.changes.check({ plan, rows, isChecked }).catch(announceFailure);
    pendingChecks.value--;
  }

  const latest = shallowRef<ReadyPlan | null>(null);
  watch(ready, (now) => (latest.value = now ?? latest.value), { immediate: true, flush: 'sync' });

  return {
    request: computed(() => request.value),
    ready,
    /** The last plan that was ready. It keeps the controls in place while the next one is made. */
    latest: computed(() => latest.value),
    planning: computed(() => (state.value?.phase === 'planning' ? state.value : null)),
    error: computed(() => (state.value?.phase === 'failed' ? state.value.failure : live.error.value)),
    /** Whether the counts are those of the user's last click. */
    isSettled: computed(() => pendingChecks.value === 0 && Boolean(ready.value?.writing)),
    /** Whether a new plan has replaced the user's choice of rows. */
    isChoiceLost: computed(() => chosenIn.value !== null && chosenIn.value !== latest.value?.plan),
    check,
    planAgain(next = request.value): void {
      request.value = next;
      attempt.value++;
      isOpen.value = true;
    },
    close: () => (isOpen.value = false),
  };
}
