import type { WebSocket } from 'ws';
import { Listeners } from '../base/listeners';

/** What may be on its way before streams wait. It takes about 3 s at 10 kB a second. Bytes. */
const AHEAD = 32 * 1024;

/**
 * Learns how much of what was sent has reached a page. A ping carries the count of the bytes before it, and the browser's pong
 * repeats it. The socket's own buffer cannot tell, because the system and a tunnel hold megabytes more.
 */
export class DeliveryTracker {
  readonly #socket: WebSocket;
  readonly #listeners = new Listeners();
  #sent = 0;
  #asked = 0;
  #arrived = 0;

  constructor(socket: WebSocket) {
    this.#socket = socket;
    socket.on('pong', (count) => {
      this.#arrived = Math.max(this.#arrived, Number(count.toString()) || 0);
      this.#listeners.emit();
    });
  }

  /** Call it after each message. */
  add(bytes: number): void {
    this.#sent += bytes;
    if (this.#sent - this.#asked > AHEAD / 2) this.ping();
  }

  /** Send every ping with this, because a browser may answer only the latest one (RFC 6455, 5.5.3). */
  ping(): void {
    this.#asked = this.#sent;
    this.#socket.ping(String(this.#sent));
  }

  /** Resolves when nearly all that was sent so far has arrived, or when `signal` aborts. */
  caughtUp(signal?: AbortSignal): Promise<void> {
    const needed = this.#sent - AHEAD;
    if (this.#arrived >= needed || signal?.aborted) return Promise.resolve();
    return new Promise((resolve) => {
      const look = () => {
        if (this.#arrived < needed && !signal?.aborted) return;
        void listening.dispose();
        signal?.removeEventListener('abort', look);
        resolve();
      };
      const listening = this.#listeners.add(look);
      signal?.addEventListener('abort', look);
    });
  }
}
