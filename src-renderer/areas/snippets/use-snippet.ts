import { onWatcherCleanup, type ShallowRef, shallowRef, watch } from 'vue';
import { readAgainOnReconnect } from '../../rpc/read-again';

/** The engine's answer for `input`, which is asked again when that changes. The last answer stays until the next one is there. */
export function useSnippet<Input, Answer>(
  input: () => Input,
  ask: (input: Input, options: { signal: AbortSignal }) => Promise<Answer>,
): { answer: ShallowRef<Answer | null>; error: ShallowRef<unknown> } {
  const answer: ShallowRef<Answer | null> = shallowRef(null);
  const error = shallowRef<unknown>(null);
  const tries = shallowRef(0);
  watch(
    [input, tries],
    async () => {
      const abort = new AbortController();
      onWatcherCleanup(() => abort.abort());
      const outcome = await ask(input(), { signal: abort.signal }).then(
        (value) => ({ value, failure: null }),
        (failure: unknown) => ({ value: null, failure }),
      );
      if (!abort.signal.aborted) [answer.value, error.value] = [outcome.value, outcome.failure];
    },
    { immediate: true },
  );
  readAgainOnReconnect(
    () => error.value,
    () => tries.value++,
  );
  return { answer, error };
}
