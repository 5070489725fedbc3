import type { Socket } from 'node:net';
import type { Dial } from './node-dialer';
import { ThrottledPipe } from './throttled-pipe';
import type { LinkRule } from './protocol';
import { readHead, type RequestHead } from './request-head';

/** etcd sends the head of a request at once. Milliseconds. */
const HEAD_WITHIN_MS = 10_000;

/** What etcd answers at its client port under a name that is not ours. */
const REFUSAL = 'HTTP/1.1 421 Misdirected Request\r\nContent-Length: 0\r\nConnection: close\r\n\r\n';

/** One direction between two nodes, by their peer ports. */
export interface Direction {
  readonly from: number;
  readonly to: number;
}

/** Which way the messages of a request to the node at `port` go; null when the request does not name its sender. */
export function directionOf({ sender, isStream }: RequestHead, port: number): Direction | null {
  if (sender === null) return null;
  return isStream ? { from: port, to: sender } : { from: sender, to: port };
}

/** One connection from a node to another, with the faults of its direction. */
export class PeerConnection {
  /** The direction of its messages; null until a request names its sender. */
  direction: Direction | null = null;
  readonly #inbound: Socket;
  readonly #outbound: Socket;
  readonly #port: number;
  readonly #ruleOf: (direction: Direction) => LinkRule | null;
  readonly #requests: ThrottledPipe;
  readonly #answers: ThrottledPipe;
  #unread: Buffer = Buffer.alloc(0);
  /** Bytes of a body that are still to come. */
  #body = 0;
  /** Whether further bytes are passed on without parsing. */
  #isRead = false;
  /** Ends a connection that sends no request, or not all of one. */
  #headTimer: ReturnType<typeof setTimeout> | undefined;

  /** `port` is the peer port of the node that `inbound` wants, and `dial` connects to that node. */
  constructor(
    inbound: Socket,
    { port, dial, ruleOf }: { port: number; dial: Dial; ruleOf: (direction: Direction) => LinkRule | null },
  ) {
    inbound.on('data', (bytes: Buffer) => this.#take(bytes));
    const outbound = dial((bytes) => this.#answers.send(bytes));
    this.#inbound = inbound;
    this.#outbound = outbound;
    this.#port = port;
    this.#ruleOf = ruleOf;
    this.#requests = new ThrottledPipe(inbound, outbound);
    this.#answers = new ThrottledPipe(outbound, inbound);
    for (const socket of [inbound, outbound]) socket.on('error', () => this.close());
    // Not when the node closes: its last answers may still be on their way.
    for (const event of ['finish', 'close']) inbound.on(event, () => this.close());
    this.#headTimer = setTimeout(() => this.close(), HEAD_WITHIN_MS);
    inbound.on('end', () => this.#requests.end());
    outbound.on('end', () => this.#answers.end());
  }

  /** The peer port of the node that opened it, as far as a request has named it. */
  get sender(): number | null {
    if (!this.direction) return null;
    return this.direction.from === this.#port ? this.direction.to : this.direction.from;
  }

  /** Closes both sides at once, like a network that fails. */
  close(): void {
    clearTimeout(this.#headTimer);
    this.#inbound.destroy();
    this.#outbound.destroy();
  }

  /** Applies the current rules, and closes the connection when its direction is cut. */
  applyRules(): void {
    if (!this.direction) return;
    const rule = this.#ruleOf(this.direction);
    if (rule?.cut === true) {
      this.close();
      return;
    }
    const isAnswered = this.direction.from === this.#port;
    this.#requests.applyRules(isAnswered ? null : rule);
    this.#answers.applyRules(isAnswered ? rule : null);
  }

  /** Passes requests on, and reads them until one names its sender: etcd uses a connection for several. */
  #take(bytes: Buffer): void {
    this.#unread = this.#unread.length === 0 ? bytes : Buffer.concat([this.#unread, bytes]);
    for (let piece = this.#next(); piece !== null; piece = this.#next()) this.#requests.send(piece);
    clearTimeout(this.#headTimer);
    if (this.#unread.length === 0 || this.#inbound.destroyed) return;
    this.#headTimer = setTimeout(() => this.close(), HEAD_WITHIN_MS);
  }

  /** The next bytes that can be passed on; null until more have come. */
  #next(): Buffer | null {
    if (this.#unread.length === 0) return null;
    if (this.#body === 0 && !this.#isRead) {
      const head = this.#headOf(this.#unread);
      if (head === null || this.#inbound.destroyed) return null;
      this.#body = head.length + (head.body ?? 0);
    }
    const piece = this.#isRead ? this.#unread : this.#unread.subarray(0, this.#body);
    this.#unread = this.#unread.subarray(piece.length);
    this.#body -= piece.length;
    return piece;
  }

  #headOf(bytes: Buffer): RequestHead | null {
    try {
      const head = readHead(bytes);
      if (head?.sender) {
        this.direction = directionOf(head, this.#port);
        this.applyRules();
      }
      this.#isRead = head !== null && (head.sender !== null || head.body === null);
      return head;
    } catch {
      this.#inbound.end(REFUSAL);
      return null;
    }
  }
}
