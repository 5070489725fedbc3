import { randomUUID } from 'node:crypto';
import { Failure } from '../../base/failure';
import { type Live, LiveValue } from '../../base/live';
import { senderOf } from '../../base/senders';
import { linkedAbort } from '../signals';

/** A write that was not sent yet, because the cluster has no leader. */
export interface HeldWrite {
  /** Stays the same when a member refuses the write and it waits again. */
  readonly id: string;
  /** See `senderOf`. */
  readonly sender: string | null;
}

/** The writes of a client that wait for a leader. */
export class HeldWrites {
  readonly #state = new LiveValue<readonly HeldWrite[]>([]);
  /** The calls that wait or have waited, until they end. */
  readonly #calls = new Map<symbol, { readonly id: string; readonly cancel: AbortController }>();

  get state(): Live<readonly HeldWrite[]> {
    return this.#state;
  }

  /**
   * Cancels those writes, or all. Each that waits fails with NOT_SENT. One that is being sent goes on, but does not wait
   * again.
   */
  cancel(ids?: readonly string[]): void {
    for (const { id, cancel } of this.#calls.values()) if (ids?.includes(id) ?? true) cancel.abort();
  }

  /**
   * Holds a write while `wait` runs. The signal that `wait` gets follows `signals`, and also aborts when the write is
   * cancelled here: NOT_SENT. `call` identifies the write over all its attempts: `forget` it after the last.
   */
  async hold<T>(
    call: symbol,
    action: string,
    signals: readonly (AbortSignal | undefined)[],
    wait: (signal: AbortSignal) => Promise<T>,
  ): Promise<T> {
    const { id, cancel } = this.#calls.get(call) ?? { id: randomUUID(), cancel: new AbortController() };
    this.#calls.set(call, { id, cancel });
    const abort = linkedAbort(cancel.signal, ...signals);
    this.#state.value = [...this.#state.value, { id, sender: senderOf(signals) }];
    try {
      const done = await wait(abort.signal);
      if (abort.signal.aborted) throw new Failure('CANCELLED', { action });
      return done;
    } catch (error) {
      throw cancel.signal.aborted ? new Failure('NOT_SENT', { action }) : error;
    } finally {
      void abort.dispose();
      this.#state.value = this.#state.value.filter((write) => write.id !== id);
    }
  }

  forget(call: symbol): void {
    this.#calls.delete(call);
  }
}
