import type { Election, Headline } from '@shared/contract/health';
import { computed, type ComputedRef, ref, watch } from 'vue';
import { engineNow } from '../../rpc/engine-clock';

/** How long an election is news. Milliseconds. */
const NEWS_MS = 10_000;

/** The headline's election, for 10 s after it; null at any other time. */
export function useJustElected(headline: () => Headline | undefined): ComputedRef<Election | null> {
  const election = computed(() => {
    const now = headline();
    return now?.kind === 'elected' ? now : null;
  });
  const isNews = ref(false);
  watch(
    () => election.value?.at,
    (at, _before, onCleanup) => {
      const left = at === undefined ? 0 : NEWS_MS - (engineNow() - Date.parse(at));
      isNews.value = left > 0;
      const timer = setTimeout(() => (isNews.value = false), Math.min(left, NEWS_MS));
      onCleanup(() => clearTimeout(timer));
    },
    { immediate: true },
  );
  return computed(() => (isNews.value ? election.value : null));
}
