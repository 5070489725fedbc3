import { type CallListener, GrpcConnection } from '../grpc/grpc-connection';
import type { Headers } from '../grpc/headers';
import type { ClientProcess, SeenConnection } from './report';
import { Call, type CallContext } from './call';
import { now } from './clock';
import { RenewalStream } from './renewal-stream';
import type { Connection, TrafficLog } from './traffic-log';
import { WatchStream } from './watch-stream';

/** What an HTTP/2 client sends first. */
const PREFACE = 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n';
const TLS_HANDSHAKE = '\x16';
const GRPC_PATH = /^\/[\w.]+\/([A-Z]\w{0,63})$/;
const MAX_USER_AGENT_LENGTH = 200;

type EndedBy = NonNullable<SeenConnection['end']>['by'];

/** Reads the bytes of one client connection after they were passed on, and notes what it sees. Never throws. */
export class Tap {
  readonly #context: CallContext;
  readonly #seen: Connection;
  readonly #calls: Record<string, number> = {};
  readonly #needsName: () => void;
  /** null once the connection has ended. */
  #grpc: GrpcConnection | null = new GrpcConnection((headers) => this.#begin(headers));
  /** The client's first bytes; null once they have told its protocol. */
  #first: string | null = '';
  #isNamed = false;

  /** `needsName` is called for each stream of watches or renewals: these are of interest even after the connection's end. */
  constructor(log: TrafficLog, port: number, needsName: () => void) {
    this.#needsName = needsName;
    this.#seen = {
      id: log.newId(),
      port,
      process: null,
      protocol: 'other',
      userAgent: null,
      openedAt: now(),
      end: null,
      bytesSent: 0,
      bytesReceived: 0,
      calls: this.#calls,
    };
    this.#context = { log, connection: this.#seen.id };
  }

  /** The log learns of the connection only from here on. Call it at most once. */
  name(process: ClientProcess | null): void {
    this.#seen.process = process;
    this.#isNamed = true;
    this.#changed();
  }

  /** Takes bytes that the client sent. */
  sent(bytes: Buffer): void {
    if (this.#seen.end) return;
    this.#seen.bytesSent += bytes.length;
    this.#read('requests', this.#first === null ? bytes : this.#afterPreface(this.#first, bytes));
  }

  /** Takes bytes that the client received. */
  received(bytes: Buffer): void {
    if (this.#seen.end) return;
    this.#seen.bytesReceived += bytes.length;
    this.#read('answers', bytes);
  }

  /** Only the first call counts. A client that closes because its node told it to has not ended the connection itself. */
  end(closedBy: EndedBy): void {
    if (this.#seen.end) return;
    const by = closedBy === 'client' ? (this.#grpc?.leaving ?? closedBy) : closedBy;
    this.#seen.end = { at: now(), by };
    this.#grpc?.close(by === 'client');
    this.#grpc = null;
    this.#changed();
  }

  #read(side: 'requests' | 'answers', bytes: Buffer): void {
    try {
      if (this.#seen.protocol === 'grpc' || this.#first !== null) this.#grpc?.[side].read(bytes);
    } catch {
      // Its watches stay as they were last seen, until the connection ends.
      this.#seen.protocol = 'other';
      this.#first = null;
    }
    this.#changed();
  }

  /** Tells the protocol as soon as the bytes allow, and returns those after the preface. */
  #afterPreface(before: string, bytes: Buffer): Buffer {
    const missing = PREFACE.length - before.length;
    const first = before + bytes.toString('latin1', 0, missing);
    this.#first = first !== PREFACE && PREFACE.startsWith(first) ? first : null;
    if (this.#first === null) this.#seen.protocol = protocolOf(first);
    return bytes.subarray(missing);
  }

  #begin({ ':path': path = '', 'user-agent': userAgent }: Headers): CallListener | null {
    const [, method] = GRPC_PATH.exec(path) ?? [];
    if (method === undefined) return null;
    this.#seen.userAgent ??= userAgent?.slice(0, MAX_USER_AGENT_LENGTH) ?? null;
    this.#calls[method] = (this.#calls[method] ?? 0) + 1;
    if (method === 'Watch' || method === 'LeaseKeepAlive') {
      this.#needsName();
      return method === 'Watch' ? new WatchStream(this.#context) : new RenewalStream(this.#context);
    }
    return this.#context.log.isFollowed || method === 'LeaseRevoke' ? new Call(this.#context, method) : null;
  }

  #changed(): void {
    if (this.#isNamed && this.#first === null) this.#context.log.connectionChanged(this.#seen);
  }
}

function protocolOf(first: string): SeenConnection['protocol'] {
  if (first === PREFACE) return 'grpc';
  if (first.startsWith(TLS_HANDSHAKE)) return 'tls';
  return /^[A-Z]/.test(first) ? 'http' : 'other';
}
