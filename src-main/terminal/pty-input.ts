import { writeSync } from 'node:fs';
import type { Socket } from 'node:net';
import { systemErrorCode } from '../base/failure';
import { pause } from '../base/live';

/** How soon to try again while the program takes nothing. Milliseconds. */
const AGAIN_MS = 10;

/**
 * Queues a terminal's input, and writes only as much as the system accepts. A Node stream would retry in a busy loop
 * while the program does not read, and would deadlock with a shell that waits for us to read its output.
 */
export class PtyInput {
  readonly #socket: Pick<Socket, 'destroyed'>;
  readonly #descriptor: number;
  #last: Promise<void> = Promise.resolve();

  /** `socket` has the descriptor; once it is destroyed, that can be another file's. */
  constructor(socket: Pick<Socket, 'destroyed'>, descriptor: number) {
    this.#socket = socket;
    this.#descriptor = descriptor;
  }

  /** Resolves when the system has taken all of it, or the terminal has ended. */
  write(data: Uint8Array): Promise<void> {
    this.#last = this.#last.then(() => this.#send(data));
    return this.#last;
  }

  async #send(data: Uint8Array): Promise<void> {
    for (let sent = 0; sent < data.length && !this.#socket.destroyed;) {
      const taken = this.#take(data.subarray(sent));
      if (taken === null) return;
      sent += taken;
      if (taken === 0) await pause(AGAIN_MS);
    }
  }

  /** How many bytes the system has taken; null when the terminal has ended. */
  #take(data: Uint8Array): number | null {
    try {
      return writeSync(this.#descriptor, data);
    } catch (error) {
      return systemErrorCode(error) === 'EAGAIN' ? 0 : null;
    }
  }
}
