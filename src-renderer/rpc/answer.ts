import { computed, shallowRef, watch } from 'vue';
import { readAgainOnReconnect } from './read-again';

interface Outcome<Answer> {
  readonly answer?: Answer;
  readonly error?: unknown;
}

/**
 * The answer to a read, which is repeated when its input changes. An earlier call is cancelled, and its answer is dropped
 * at once. Nothing is asked while the input is null.
 */
export function useAnswer<Input, Answer>(
  inputOf: () => Input | null,
  ask: (input: Input, signal: AbortSignal) => Promise<Answer>,
) {
  const input = computed(inputOf);
  const outcome = shallowRef<Outcome<Answer> | null>(null);
  const tries = shallowRef(0);
  watch(
    [input, tries],
    ([now], _, onCleanup) => {
      outcome.value = null;
      if (now === null) return;
      const abort = new AbortController();
      onCleanup(() => abort.abort());
      const settle = (result: Outcome<Answer>) => {
        if (!abort.signal.aborted) outcome.value = result;
      };
      ask(now, abort.signal).then(
        (answer) => settle({ answer }),
        (error: unknown) => settle({ error }),
      );
    },
    { immediate: true },
  );
  const error = computed(() => outcome.value?.error ?? null);
  function again(): void {
    tries.value++;
  }
  readAgainOnReconnect(() => error.value, again);
  return {
    answer: computed(() => outcome.value?.answer ?? null),
    error,
    isWaiting: computed(() => input.value !== null && outcome.value === null),
    again,
  };
}
