import { connect, type Socket } from 'node:net';
import { dialPeerSocket } from '../process/peer-socket';
import { dialPeerTls } from '../process/peer-tls';
import { Lane } from './lane';
import type { LinkRule, Place } from './protocol';
import { readHead, type RequestHead } from './request-head';

/** etcd sends the head of a request at once. Milliseconds. */
const HEAD_WITHIN_MS = 10_000;
/** The most that one read from a node takes. Bytes. */
const READ_BYTES = 64 * 1024;

/** What etcd answers at its client port under a name that is not ours. */
const REFUSAL = 'HTTP/1.1 421 Misdirected Request\r\nContent-Length: 0\r\nConnection: close\r\n\r\n';

/** One way between two nodes, by their peer ports. */
export interface Way {
  readonly from: number;
  readonly to: number;
}

/** One connection that a node has to another, through us. */
export class Relay {
  /** The way that its messages take; null until a request names its sender. */
  way: Way | null = null;
  readonly #inbound: Socket;
  readonly #outbound: Socket;
  readonly #port: number;
  readonly #ruleOf: (way: Way) => LinkRule | null;
  readonly #requests: Lane;
  readonly #answers: Lane;
  #unread: Buffer = Buffer.alloc(0);
  /** Bytes of a body that are still to come. */
  #body = 0;
  /** Whether further bytes are passed on without parsing. */
  #isRead = false;
  /** Ends a connection that sends no request, or not all of one. */
  #patience: ReturnType<typeof setTimeout> | undefined;

  /** `port` is the peer port of the node that `inbound` wants, which listens at `listens`. */
  constructor(
    inbound: Socket,
    { port, listens, ruleOf }: { port: number; listens: Place; ruleOf: (way: Way) => LinkRule | null },
  ) {
    inbound.on('data', (bytes: Buffer) => this.#take(bytes));
    const outbound = dial(listens, (bytes) => this.#answers.send(bytes));
    inbound.setNoDelay(true);
    this.#inbound = inbound;
    this.#outbound = outbound;
    this.#port = port;
    this.#ruleOf = ruleOf;
    this.#requests = new Lane(inbound, outbound);
    this.#answers = new Lane(outbound, inbound);
    for (const socket of [inbound, outbound]) socket.on('error', () => this.close());
    // Not when the node closes: its last answers may still be on their way.
    inbound.on('finish', () => this.close());
    this.#patience = setTimeout(() => this.close(), HEAD_WITHIN_MS);
    inbound.on('end', () => this.#requests.end());
    outbound.on('end', () => this.#answers.end());
  }

  /** The peer port of the node that opened it, as far as a request has named it. */
  get sender(): number | null {
    if (!this.way) return null;
    return this.way.from === this.#port ? this.way.to : this.way.from;
  }

  /** Closes both sides at once, like a network that fails. */
  close(): void {
    clearTimeout(this.#patience);
    this.#inbound.destroy();
    this.#outbound.destroy();
  }

  /** Follows the rules that hold now: it closes when nothing may take its way any more. */
  obey(): void {
    if (!this.way) return;
    const rule = this.#ruleOf(this.way);
    if (rule?.cut === true) {
      this.close();
      return;
    }
    const isAnswered = this.way.from === this.#port;
    this.#requests.obey(isAnswered ? null : rule);
    this.#answers.obey(isAnswered ? rule : null);
  }

  /** Passes requests on, and reads them until one names its sender: etcd uses a connection for several. */
  #take(bytes: Buffer): void {
    this.#unread = this.#unread.length === 0 ? bytes : Buffer.concat([this.#unread, bytes]);
    for (let piece = this.#next(); piece !== null; piece = this.#next()) this.#requests.send(piece);
    clearTimeout(this.#patience);
    if (this.#unread.length === 0 || this.#inbound.destroyed) return;
    this.#patience = setTimeout(() => this.close(), HEAD_WITHIN_MS);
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
        const [asking, asked] = [head.sender, this.#port];
        this.way = head.isStream ? { from: asked, to: asking } : { from: asking, to: asked };
        this.obey();
      }
      this.#isRead = head !== null && (head.sender !== null || head.body === null);
      return head;
    } catch {
      this.#inbound.end(REFUSAL);
      return null;
    }
  }
}

/** Connects to a node. The next read may overwrite what `take` gets, so it must copy what it keeps, or pause the socket. */
function dial(place: Place, take: (bytes: Buffer) => void): Socket {
  // TLS goes on reading for a moment after a pause, so it cannot reuse one buffer.
  if (typeof place === 'object') return dialPeerTls(place.tlsPort).on('data', take);
  // Raft's streams arrive here. Without `onread`, Node allocates a buffer for each of their messages.
  const buffer = Buffer.allocUnsafe(READ_BYTES);
  const callback = (length: number) => {
    take(buffer.subarray(0, length));
    return true;
  };
  const onread = { buffer, callback };
  if (typeof place === 'string') return dialPeerSocket(place, onread);
  return connect({ port: place, host: '127.0.0.1', noDelay: true, onread });
}
