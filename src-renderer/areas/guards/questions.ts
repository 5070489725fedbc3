import type { WriteQuestion } from '@shared/contract/base/writes';
import { computed, type ComputedRef, onScopeDispose, shallowRef } from 'vue';
import { confirmWritesWith } from '../../rpc/confirmation';

interface OpenQuestion {
  readonly id: number;
  readonly question: WriteQuestion;
  readonly answer: (isAgreed: boolean) => void;
}

/** Takes the engine's questions before writes until the effect scope ends, and gives the oldest that has no answer. */
export function useWriteQuestions(): ComputedRef<OpenQuestion | undefined> {
  const open = shallowRef<readonly OpenQuestion[]>([]);
  let next = 0;

  const stop = confirmWritesWith(
    (question, signal) =>
      new Promise((resolve) => {
        const id = next++;
        const withdraw = () => answer(false);
        function answer(isAgreed: boolean): void {
          signal?.removeEventListener('abort', withdraw);
          open.value = open.value.filter((each) => each.id !== id);
          resolve(isAgreed);
        }
        open.value = [...open.value, { id, question, answer }];
        if (signal?.aborted) withdraw();
        else signal?.addEventListener('abort', withdraw);
      }),
  );
  onScopeDispose(() => {
    stop();
    for (const { answer } of open.value) answer(false);
  });
  return computed(() => open.value[0]);
}
