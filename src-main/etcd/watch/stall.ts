import type { Disposable } from '../../base/lifecycle';
import type { EtcdChannel } from '../links/channel';

/** Milliseconds. */
const FIRST_MS = 15_000;

/**
 * Notices when a watch is behind and its stream brings nothing, as when a proxy has lost the stream but not the connection.
 * Each stall doubles the wait for the next, because the member may just be slow to send a large revision.
 */
export class Stall {
  #afterMs = FIRST_MS;
  #waiting: Disposable | null = null;

  /** Starts the wait again. It is longer while the connection carries data. */
  wait(channel: Pick<EtcdChannel, 'whenIdle'>, stalled: (afterMs: number) => void): void {
    this.cancel();
    this.#waiting = channel.whenIdle(this.#afterMs, () => {
      stalled(this.#afterMs);
      this.#afterMs *= 2;
    });
  }

  cancel(): void {
    void this.#waiting?.dispose();
    this.#waiting = null;
  }
}
