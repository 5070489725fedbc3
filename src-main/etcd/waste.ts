import { connect, type Socket } from 'node:net';
import * as tls from 'node:tls';
import { restAfter } from '../base/pace/backoff';
import type { Place } from './route';

/** The error of a dial whose endpoint is avoided. */
export const WASTEFUL = 'EWASTEFUL';

/** How long an endpoint is avoided, and how long at most after a long block or a repeat. Milliseconds. */
const [AVOIDED_MS, LONGEST_AVOIDED_MS] = [60_000, 600_000];
/** By `performance.now()`, for all connections of this thread: each of them would pay the same price again. */
const avoidedUntil = new Map<string, number>();
/** When the event loop was last blocked during a handshake with an endpoint, and until when another block counts as the second. */
const blocks = new Map<string, { readonly at: number; readonly until: number }>();

/** Whether an endpoint has wasted the engine's time lately, and must not be dialled. */
export function isAvoided(endpoint: string): boolean {
  return performance.now() < (avoidedUntil.get(endpoint) ?? -Infinity);
}

/** The bytes that a connection may bring besides its answers: at first, for each further second, and saved up. */
const [FIRST_CREDIT, CREDIT_A_SECOND, MOST_CREDIT] = [2 ** 18, 2 ** 15, 2 ** 22];
/** Few honest handshakes are larger. The cost of a crafted one grows with the square of its size, to 2 s at 100 kB. Bytes. */
const SMALL_HANDSHAKE = 16 * 2 ** 10;
/** How often the event loop is checked during a handshake. Milliseconds. */
const BEAT_MS = 50;
/** The delay that counts as a block. A small handshake must cause a longer one, because honest ones are small. Milliseconds. */
const BLOCK_MS = { large: 150, small: 400 };

/**
 * Notices a server that keeps the engine busy below gRPC, where no limit on answers applies, and has its endpoint avoided.
 * TLS and HTTP/2 are read in native code, so only their cost shows: bytes that bring no answer, which also end the
 * connection, and handshakes that block the event loop twice, as a chain with crafted curves or name constraints does.
 */
export class WasteMeter {
  readonly #endpoint: string;
  readonly #socket: Socket;
  readonly #beat = setInterval(() => this.#checkBlock(), BEAT_MS).unref();
  readonly #dialledAt = performance.now();
  #beatAt = this.#dialledAt;
  #cpuAtBeat = cpuMs();
  #readAtBeat = 0;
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
    const [now, cpu, { bytesRead }] = [performance.now(), cpuMs(), this.#socket];
    // A machine that sleeps or is busy with other programs delays the beat, too.
    const blockMs = Math.min(now - this.#beatAt - BEAT_MS, cpu - this.#cpuAtBeat);
    // OpenSSL works on a handshake only when its bytes arrive.
    const hasRead = bytesRead > this.#readAtBeat;
    [this.#beatAt, this.#cpuAtBeat, this.#readAtBeat] = [now, cpu, bytesRead];
    if (!hasRead || blockMs <= BLOCK_MS[bytesRead > SMALL_HANDSHAKE ? 'large' : 'small']) return;
    const avoidedMs = Math.min(Math.max(AVOIDED_MS, restAfter(blockMs)), LONGEST_AVOIDED_MS);
    // One block may have another cause, which all dials under way see.
    const before = blocks.get(this.#endpoint);
    if (before && before.at < this.#dialledAt && this.#dialledAt < before.until) this.#avoid(avoidedMs);
    blocks.set(this.#endpoint, { at: now, until: now + 2 * avoidedMs });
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
    const sinceAvoided = this.#dialledAt - (avoidedUntil.get(this.#endpoint) ?? -Infinity);
    const isRepeated = sinceAvoided >= 0 && sinceAvoided < AVOIDED_MS;
    this.#avoid(isRepeated ? LONGEST_AVOIDED_MS : AVOIDED_MS);
    if (this.#socket.destroyed) return;
    // Without an error, a TLS handshake on this socket would wait for ever.
    this.#socket.on('error', () => undefined).destroy(new Error(WASTEFUL));
  }

  #avoid(ms: number): void {
    const until = Math.max(performance.now() + ms, avoidedUntil.get(this.#endpoint) ?? 0);
    avoidedUntil.set(this.#endpoint, until);
  }
}

/** The processor time of this process so far. Milliseconds. */
function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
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
