import { randomUUID } from 'node:crypto';
import { Failure } from '../../base/failure';
import { type Live, LiveValue } from '../../base/live';
import { callOf, type WindowCall } from '../../base/calls/window-call';
import { linkedAbort, orCancelled } from '../signals';

/** A write that was not sent yet, because the cluster has no leader. */
export interface HeldWrite {
  /** Stays the same when a member refuses the write and it waits again. The calls of one job share it. */
  readonly id: string;
  /** See `WindowCall`. */
  readonly sender: string | null;
}

/**
 * The writes of a client that wait for a leader. Those of windows go out in the order in which they were made, each when the call
 * before it has ended. Otherwise a deletion could overtake a save, or be overtaken by one.
 */
export class HeldWrites {
  readonly #state = new LiveValue<readonly HeldWrite[]>([]);
  /** The calls that wait or have waited, until they end. */
  readonly #calls = new Map<symbol, { readonly id: string; readonly cancel: AbortController }>();
  readonly #waiting = new Map<symbol, HeldWrite>();
  readonly #ids = new WeakMap<AbortSignal, string>();
  /** The calls of windows that had to wait and have not ended, the oldest first. */
  readonly #queue = new Set<WindowCall>();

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

  /** Whether a write with these signals must wait for an earlier one, even if the cluster has a leader again. */
  isBehind(signals: readonly (AbortSignal | undefined)[]): boolean {
    const [own, [first]] = [callOf(signals), this.#queue];
    return own !== null && first !== undefined && first !== own;
  }

  /**
   * Holds a write until its turn has come and `wait` has ended. The signal that `wait` gets follows `signals`, and also aborts when
   * the write is cancelled here: NOT_SENT. `call` identifies the write over all its attempts: `forget` it after the last.
   */
  async hold<T>(
    call: symbol,
    action: string,
    signals: readonly (AbortSignal | undefined)[],
    wait: (signal: AbortSignal) => Promise<T>,
  ): Promise<T> {
    const { id, cancel } = this.#calls.get(call) ?? {
      id: this.#idFor(signals),
      cancel: new AbortController(),
    };
    this.#calls.set(call, { id, cancel });
    const abort = linkedAbort(cancel.signal, ...signals);
    const own = callOf(signals);
    this.#waiting.set(call, { id, sender: own?.sender ?? null });
    this.#publish();
    try {
      if (own) await orCancelled(this.#turnOf(own), abort.signal, action);
      const done = await wait(abort.signal);
      if (abort.signal.aborted) throw new Failure('CANCELLED', { action });
      return done;
    } catch (error) {
      throw cancel.signal.aborted ? new Failure('NOT_SENT', { action }) : error;
    } finally {
      void abort.dispose();
      this.#waiting.delete(call);
      this.#publish();
    }
  }

  /**
   * Holds a job until the writes that windows made before it have ended. Later writes do not wait for the job, which may take
   * minutes. Fails as `hold` does.
   */
  async holdJob(action: string, signal: AbortSignal): Promise<void> {
    if (this.#queue.size === 0) return;
    const [call, earlier] = [Symbol(), Promise.all([...this.#queue].map(({ ended }) => ended))];
    await this.hold(call, action, [signal], (held) => orCancelled(earlier, held, action)).finally(() =>
      this.forget(call),
    );
  }

  forget(call: symbol): void {
    this.#calls.delete(call);
  }

  /** Calls with the same signal belong to one action of the user. */
  #idFor(signals: readonly (AbortSignal | undefined)[]): string {
    const signal = signals.find(Boolean);
    const id = (signal && this.#ids.get(signal)) ?? randomUUID();
    if (signal) this.#ids.set(signal, id);
    return id;
  }

  #publish(): void {
    const byId = new Map([...this.#waiting.values()].map((write) => [write.id, write]));
    this.#state.value = [...byId.values()];
  }

  /** Queues a call, unless it is already queued. Resolves when all calls before it have ended. */
  #turnOf(own: WindowCall): Promise<unknown> {
    if (!this.#queue.has(own)) void own.ended.then(() => this.#queue.delete(own));
    const all = [...this.#queue.add(own)];
    return Promise.all(all.slice(0, all.indexOf(own)).map(({ ended }) => ended));
  }
}
