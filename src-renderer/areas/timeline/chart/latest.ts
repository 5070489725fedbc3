import { onScopeDispose, shallowRef, type ShallowRef, watch } from 'vue';
import { failureOf, TransportLost } from '../../../rpc/failure';
import { keepEqual } from '../../../rpc/keep-equal';
import { announceFailure } from '../../../words/announce';

/**
 * The engine's answer to a question that keeps changing; null while there is no question. While the engine answers, the answer
 * before is shown; of what is asked meanwhile, only the latest is sent. Of several failures in a row, the first is announced.
 */
export function useLatest<Q, A>(
  question: () => Q | null,
  ask: (question: Q) => Promise<A>,
): Readonly<ShallowRef<A | null>> {
  const answer = shallowRef<A | null>(null);
  let isAsking = false;
  let isFailing = false;
  let isOver = false;
  onScopeDispose(() => (isOver = true));

  async function update(): Promise<void> {
    const now = question();
    if (now === null) answer.value = null;
    if (isAsking || now === null) return;
    isAsking = true;
    try {
      answer.value = keepEqual(answer.value, await ask(now));
      isFailing = false;
    } catch (error) {
      // When the list is closed or the link broke, its stream says so, and its next version asks again.
      if (!(error instanceof TransportLost) && failureOf(error)?.code !== 'NOT_FOUND') {
        if (!isFailing) announceFailure(error);
        isFailing = true;
      }
    } finally {
      isAsking = false;
    }
    if (!isOver && JSON.stringify(question()) !== JSON.stringify(now)) await update();
  }

  watch(question, () => void update(), { immediate: true });
  return answer;
}
