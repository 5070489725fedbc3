import { failureOf, isFailure } from '../../base/failure';
import { linkedAbort, orCancelled } from '../../etcd/signals';
import type { Asked } from './facts';

/** How long each question may take, and what cancels them all. */
export interface Limit {
  readonly ms: number;
  readonly signal: AbortSignal;
}

/** Asks a question, and gives it up at the limit. An expected failure becomes its result. */
export async function ask<T>(
  endpoint: string,
  { ms, signal }: Limit,
  question: (signal: AbortSignal) => Promise<T>,
): Promise<Asked<T>> {
  const asking = linkedAbort(signal);
  const timer = setTimeout(() => asking.abort(), ms);
  try {
    return { value: await orCancelled(question(asking.signal), asking.signal, 'doctor') };
  } catch (error) {
    if (asking.signal.aborted)
      return { failure: { code: 'DEADLINE_EXCEEDED', data: { endpoint, afterMs: ms } } };
    if (!isFailure(error)) throw error;
    return { failure: failureOf(error) };
  } finally {
    clearTimeout(timer);
    void asking.dispose();
  }
}
