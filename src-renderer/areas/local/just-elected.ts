import { computed, onScopeDispose, ref, watch, type ComputedRef, type Ref } from 'vue';
import { engineNow } from '../../rpc/engine-clock';
import type { NewElection } from '../../members/cluster-kind';
import type { Story } from './story';

/** How long an election is news. Milliseconds. */
const NEWS_MS = 10_000;

/** The latest election, for 10 s after it; null at any other time. */
export function useJustElected(
  story: Readonly<Ref<Story | null>>,
  hasQuorum: () => boolean,
): ComputedRef<NewElection | null> {
  const elected = computed(() => (story.value?.kind === 'elected' ? story.value : null));
  const isNews = ref(false);
  const lackedQuorum = ref(false);
  /** Whether there was no quorum since the leader was lost. */
  let lacks = !hasQuorum();
  watch(hasQuorum, (has) => (lacks ||= !has), { flush: 'sync' });
  watch(
    () => elected.value?.change.term,
    () => {
      lackedQuorum.value = lacks;
      lacks = !hasQuorum();
    },
  );
  // A log names a leader before its voters are known to be up. That is not held against the next election.
  watch(hasQuorum, (has) => (lacks &&= !(has && elected.value)), { flush: 'post' });
  let timer: ReturnType<typeof setTimeout> | undefined;
  watch(
    () => elected.value?.change.electedAt,
    (at) => {
      clearTimeout(timer);
      const left = at === undefined ? 0 : NEWS_MS - (engineNow() - Date.parse(at));
      isNews.value = left > 0;
      if (isNews.value) timer = setTimeout(() => (isNews.value = false), Math.min(left, NEWS_MS));
    },
    { immediate: true },
  );
  onScopeDispose(() => clearTimeout(timer));
  return computed(() => {
    const afterMs = isNews.value ? (elected.value?.afterMs ?? null) : null;
    return afterMs === null ? null : { afterMs, lackedQuorum: lackedQuorum.value };
  });
}
