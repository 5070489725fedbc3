import type { Socket } from 'node:net';
import type { AppInfo } from '@shared/contract/app';

/*
 * Each message is one line of JSON. The client sends a `Hello`, the host answers with a `Greeting`, and oRPC's messages
 * follow. Every version of Quorate must understand the first two, so they can only gain fields.
 */

/**
 * Why a client connects. A `command` is served to its end, and a `follower` goes on with the next engine. A `successor`
 * calls nothing: it waits for the background host to give up the data folder.
 */
export const ROLES = ['command', 'follower', 'successor'] as const;
export type Role = (typeof ROLES)[number];

export interface Hello {
  readonly key: string;
  readonly role: Role;
  /** The client's PATH. */
  readonly searchPath: string;
}

export interface Greeting {
  readonly countersign: string;
  readonly host: AppInfo['host'];
  readonly version: string;
  readonly pid: number;
}

/** One side of a connection. It is also a message port, as oRPC's adapter expects one. */
export class MessageSocket {
  readonly #socket: Socket;
  #receive: (message: unknown) => void = () => undefined;
  /** Resolves when the connection has ended, for whatever reason. */
  readonly closed: Promise<void>;

  constructor(socket: Socket) {
    this.#socket = socket;
    this.closed = new Promise((resolve) => socket.once('close', () => resolve()));
    // An error closes the socket.
    socket.on('error', () => undefined);
    let unfinished = '';
    socket.setEncoding('utf8').on('data', (text: string) => {
      const lines = text.split('\n');
      lines[0] = unfinished + (lines[0] ?? '');
      unfinished = lines.pop() ?? '';
      for (const line of lines) this.#read(line);
    });
  }

  get isOpen(): boolean {
    return this.#socket.writable;
  }

  /** The next message; null when the connection ends first. */
  next(): Promise<unknown> {
    const message = new Promise((resolve) => (this.#receive = resolve));
    return Promise.race([message, this.closed.then(() => null)]);
  }

  on(type: string, listener: (event?: { data: unknown }) => void): void {
    if (type === 'close') void this.closed.then(() => listener());
    else this.#receive = (data) => listener({ data });
  }

  /** Sends a text that is JSON already. */
  postMessage(json: string): void {
    this.#socket.write(`${json}\n`);
  }

  /** Resolves when the other side has read enough to be sent more, or is gone. */
  async caughtUp(): Promise<void> {
    if (this.#socket.writableNeedDrain) await new Promise((resolve) => this.#socket.write('', resolve));
  }

  /** Lets this process end while the connection is open. */
  unref(): void {
    this.#socket.unref();
  }

  close(): void {
    this.#socket.destroy();
  }

  #read(line: string): void {
    let message: unknown;
    try {
      message = JSON.parse(line);
    } catch {
      this.close();
      return;
    }
    this.#receive(message);
  }
}
