import { connect, type Socket } from 'node:net';
import * as tls from 'node:tls';
import type { Place } from './route';

/** The error of a dial whose endpoint is avoided. */
export const WASTEFUL = 'EWASTEFUL';

/** How long an endpoint is avoided. Milliseconds. */
const AVOIDED_MS = 60_000;
/** By `performance.now()`, for all connections of this thread: each of them would pay the same price again. */
const avoidedUntil = new Map<string, number>();
/** When the event loop was last blocked during a large handshake with an endpoint. */
const blockedAt = new Map<string, number>();

/** Whether an endpoint has wasted the engine's time in the last minute, and must not be dialled. */
export function isAvoided(endpoint: string): boolean {
  return performance.now() < (avoidedUntil.get(endpoint) ?? -Infinity);
}

/** The bytes that a connection may bring besides its answers: at first, for each further second, and saved up. */
const [FIRST_CREDIT, CREDIT_A_SECOND, MOST_CREDIT] = [2 ** 18, 2 ** 15, 2 ** 22];
/** Few honest handshakes are larger. The cost of a crafted one grows with the square of its size, to 2 s at 100 kB. Bytes. */
const SMALL_HANDSHAKE = 16 * 2 ** 10;
/** How often the event loop is checked during a handshake, and the delay that counts as a block. Milliseconds. */
const [BEAT_MS, BLOCK_MS] = [50, 150];

/**
 * Notices a server that keeps the engine busy below gRPC, where no limit on answers applies, and has its endpoint avoided.
 * TLS and HTTP/2 are read in native code, so only their cost shows: bytes that bring no answer, which also end the
 * connection, and large handshakes that block the event loop twice, as a chain with thousands of name constraints does.
 */
export class WasteMeter {
  readonly #endpoint: string;
  readonly #socket: Socket;
  readonly #beat = setInterval(() => this.#checkBlock(), BEAT_MS).unref();
  readonly #dialledAt = performance.now();
  #beatAt = this.#dialledAt;
  #isShakingHands = true;
  #credit = FIRST_CREDIT;
  #read = 0;
  #written = 0;

  /** `socket` is the TCP connection, before its handshake. The meter ends with it. */
  constructor(endpoint: string, socket: Socket) {
    this.#endpoint = endpoint;
    this.#socket = socket;
    const second = setInterval(() => this.#checkBytes(), 1000).unref();
    socket.once('close', () => {
      clearInterval(second);
      this.endHandshake();
      this.#checkBytes();
    });
  }

  /** Lets the server send so many more bytes. */
  allow(bytes: number): void {
    this.#credit += bytes;
  }

  /** Counts work that the server has caused as so many bytes. */
  charge(bytes: number): void {
    this.#credit -= bytes;
    if (this.#credit < 0) this.#end();
  }

  /** Call this when the handshake has ended, well or not. */
  endHandshake(): void {
    if (this.#isShakingHands) this.#checkBlock();
    this.#isShakingHands = false;
    clearInterval(this.#beat);
  }

  #checkBlock(): void {
    const now = performance.now();
    const isBlocked = now - this.#beatAt > BEAT_MS + BLOCK_MS && this.#socket.bytesRead > SMALL_HANDSHAKE;
    this.#beatAt = now;
    if (!isBlocked) return;
    // An honest handshake can be large, too, and one block may have another cause, which all dials under way see.
    const before = blockedAt.get(this.#endpoint) ?? -Infinity;
    if (before < this.#dialledAt && now - before < 2 * AVOIDED_MS) this.#avoid();
    blockedAt.set(this.#endpoint, now);
  }

  #checkBytes(): void {
    const { bytesRead, bytesWritten } = this.#socket;
    // The server answers what we send with window updates, which are far smaller.
    const earned = CREDIT_A_SECOND + (bytesWritten - this.#written) / 16;
    this.#credit = Math.min(MOST_CREDIT, this.#credit + earned - (bytesRead - this.#read));
    [this.#read, this.#written] = [bytesRead, bytesWritten];
    if (this.#credit < 0) this.#end();
  }

  #end(): void {
    this.#avoid();
    if (this.#socket.destroyed) return;
    // Without an error, a TLS handshake on this socket would wait for ever.
    this.#socket.on('error', () => undefined).destroy(new Error(WASTEFUL));
  }

  #avoid(): void {
    avoidedUntil.set(this.#endpoint, performance.now() + AVOIDED_MS);
  }
}

/** Opens a TLS connection with a meter, for an exchange of a few kilobytes with an endpoint. */
export function connectMetered(
  endpoint: string,
  place: Place,
  options: tls.ConnectionOptions,
): tls.TLSSocket {
  const socket = connect(place);
  const meter = new WasteMeter(endpoint, socket);
  const ended = () => meter.endHandshake();
  return tls
    .connect({ ...options, socket })
    .once('secureConnect', ended)
    .once('error', ended);
}
