import type { MessageEvent, WebSocket } from 'ws';
import { Slices } from '../base/pace/slices';

/** Requests above this size count. Bytes. */
const LARGE = 64 * 1024;
/** Large requests that may be in work at once, together. Bytes. */
const MOST = 16 * 1024 * 1024;

/** Pauses a socket while many large requests of it are in work, so that their values wait in the sender. */
export class Unanswered {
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
    if (this.#bytes > MOST) this.#socket.pause();
    try {
      await work();
    } finally {
      this.#bytes -= bytes;
      if (this.#bytes <= MOST) this.#socket.resume();
    }
  }
}

/** What the RPC library uses of a socket. */
type Served = Pick<WebSocket, 'send' | 'addEventListener'>;
/** The library's promise settles when the message was answered. */
type Take = (event: MessageEvent) => Promise<unknown>;

/** Each ends the calls of a socket that has closed. Hundreds of sockets can close in one turn. */
const ends: (() => void)[] = [];
const ending = new Slices((deadline) => {
  do ends.shift()?.();
  while (ends.length > 0 && performance.now() < deadline);
  return ends.length === 0;
});

function endLater(end: () => void): void {
  ends.push(end);
  ending.start();
}

/** Decides whether and when a message is served. */
export type Gate = (data: unknown, serve: () => void) => void;

/** The socket for the RPC library, held back by `gate` and by `Unanswered`. */
export function heldBack(socket: WebSocket, gate: Gate): Served {
  const unanswered = new Unanswered(socket);
  const listen = (type: 'message' | 'close', listener: Take & (() => void)) => {
    // The library ends only the calls that it has decoded, and the last one can arrive in the same turn as the close.
    if (type === 'close') socket.on(type, () => endLater(() => listener()));
    else
      socket.addEventListener(type, (event) => {
        gate(event.data, () => void unanswered.during(sizeOf(event.data), () => listener(event)));
      });
  };
  return { send: socket.send.bind(socket), addEventListener: listen as Served['addEventListener'] };
}

function sizeOf(data: MessageEvent['data']): number {
  if (typeof data === 'string') return data.length;
  return Array.isArray(data)
    ? data.reduce((total, { byteLength }) => total + byteLength, 0)
    : data.byteLength;
}
