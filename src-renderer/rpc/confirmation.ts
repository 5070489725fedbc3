import type { ClientLink } from '@orpc/client';
import type { WriteQuestion } from '@shared/contract/base/writes';
import { failureOf, WriteDeclined } from './failure';
import type { Sender } from './wire';

/** Shows the question, and resolves to whether the user agrees. `signal` aborts when the call is cancelled. */
type Ask = (question: WriteQuestion, signal?: AbortSignal) => Promise<boolean>;

let ask: Ask | null = null;

/** Sets who asks the user before a write, until the returned function is called. */
export function confirmWritesWith(asker: Ask): () => void {
  ask = asker;
  return () => {
    if (ask === asker) ask = null;
  };
}

/**
 * Asks the user when the engine wants a confirmation, and repeats the call as confirmed, so that no view has to. The call fails with
 * `WriteDeclined` when the user declines.
 */
export function confirming(link: ClientLink<Sender['context']>): ClientLink<Sender['context']> {
  return {
    async call(path, input, options) {
      try {
        return await link.call(path, input, options);
      } catch (error) {
        const failure = failureOf(error);
        if (failure?.code !== 'CONFIRMATION_NEEDED' || !ask) throw error;
        const isAgreed = await ask(failure.data, options.signal);
        options.signal?.throwIfAborted();
        if (!isAgreed) throw new WriteDeclined(failure.data.action);
        return link.call(path, input, { ...options, context: { ...options.context, confirmed: true } });
      }
    },
  };
}
