import type { Disposable } from '../../base/lifecycle';
import type { Decoder } from '../log/decoder';
import type { Entry, EventLog } from '../log/event-log';

/** What a reader needs from a watch. */
export interface Followed {
  readonly log: EventLog;
  readonly decoder: Decoder;
  /** Leaves further events at etcd until the result is disposed of. */
  holdBack(): Disposable;
}

/** Bytes that may wait for one reader. */
const MAX_WAITING = 16 * 2 ** 20;

/**
 * The new entries of a log, for a reader that must see each one and may be slow. They stay here even when the log drops
 * them. When too many wait, the watch is held back until the reader has caught up.
 */
export class Backlog implements AsyncIterable<Iterable<Entry>>, Disposable {
  #subscription: Disposable | null;
  readonly #spans: Iterable<Entry>[] = [];
  #bytes = 0;
  #hold: Disposable | null = null;
  #wake: () => void = () => undefined;

  constructor(watch: Followed) {
    this.#subscription = watch.log.onAdded((span, bytes) => {
      this.#spans.push(span);
      this.#bytes += bytes;
      if (this.#bytes > MAX_WAITING) this.#hold ??= watch.holdBack();
      this.#wake();
    });
  }

  /** Yields all that waits, again and again. For one reader. */
  async *[Symbol.asyncIterator](): AsyncGenerator<Iterable<Entry>, void> {
    while (this.#subscription || this.#spans.length > 0) {
      if (this.#spans.length === 0) {
        this.#release();
        await new Promise<void>((resolve) => (this.#wake = resolve));
      }
      const bytes = this.#bytes;
      yield joined(this.#spans.splice(0));
      this.#bytes -= bytes;
    }
  }

  /** Takes no further entries. The reader still gets those that wait. */
  dispose(): void {
    void this.#subscription?.dispose();
    this.#subscription = null;
    this.#release();
    this.#wake();
  }

  #release(): void {
    void this.#hold?.dispose();
    this.#hold = null;
  }
}

function* joined(spans: readonly Iterable<Entry>[]): Generator<Entry, void> {
  for (const span of spans) yield* span;
}
