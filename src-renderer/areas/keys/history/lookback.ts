import type { Lookback } from '@shared/contract/history';
import { computed, ref } from 'vue';
import { type ListArea, useList } from '../../../rpc/list';
import { useLiveOf } from '../../../rpc/live';

interface LookbackArea<Q, R> extends ListArea<Q & { depth: number }, R> {
  lookback(input: { view: string }, options: { signal: AbortSignal }): Promise<AsyncIterable<Lookback>>;
}

/** A list of what is found in the past, until the effect scope ends. Each step of `depth` searches further back. */
export function useLookback<Q, R>(area: LookbackArea<Q, R>, query: Q) {
  const depth = ref(0);
  /** Part of the query, so that a retry opens the list again. */
  const tries = ref(0);
  const list = useList(area, () => ({ ...query, depth: depth.value, tries: tries.value }));
  const { state } = useLiveOf(
    () => list.view.value,
    (view, signal) => area.lookback({ view }, { signal }),
  );
  const error = computed(() => list.error.value ?? state.value?.failure ?? null);
  const isSearching = computed(() => error.value === null && state.value?.reached !== null);
  return { list, state, depth, error, isSearching, retry: () => (tries.value += 1) };
}
