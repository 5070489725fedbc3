import type { WebSocket } from 'ws';

/** Requests above this size count. Bytes. */
const LARGE = 64 * 1024;
/** Large requests that may be in work at once, together. Bytes. */
const MAX_BYTES = 16 * 1024 * 1024;

/** Pauses a socket while many large requests of it are in work, so that their values wait in the sender. */
export class RequestBackpressure {
  readonly #socket: Pick<WebSocket, 'pause' | 'resume'>;
  #bytes = 0;

  constructor(socket: Pick<WebSocket, 'pause' | 'resume'>) {
    this.#socket = socket;
  }

  /** Counts a request of this size until `work` has settled. */
  async during(bytes: number, work: () => Promise<unknown>): Promise<void> {
    if (bytes <= LARGE) {
      await work();
      return;
    }
    this.#bytes += bytes;
    if (this.#bytes > MAX_BYTES) this.#socket.pause();
    try {
      await work();
    } finally {
      this.#bytes -= bytes;
      if (this.#bytes <= MAX_BYTES) this.#socket.resume();
    }
  }
}
