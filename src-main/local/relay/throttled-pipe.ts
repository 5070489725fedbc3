import type { Socket } from 'node:net';
import { isDeepStrictEqual } from 'node:util';
import type { LinkRule } from './protocol';

/** The most bytes that are buffered before the sender is paused: 60 ms of a 1 Gbit/s link. */
const MAX_HELD = 8 * 2 ** 20;
/** A throttled piece is passed on bit by bit, this often: etcd closes a connection that is silent for 5 s. Milliseconds. */
const TRICKLE_MS = 100;

type Throttle = Pick<LinkRule, 'delayMs' | 'jitterMs' | 'bytesPerSecond'>;

interface Held {
  bytes: Buffer;
  /** When its last byte is through, by the monotonic clock. Milliseconds. */
  readonly due: number;
}

/** Pipes one socket to another, with the delay and bandwidth limit of its rule. */
export class ThrottledPipe {
  readonly #from: Socket;
  readonly #to: Socket;
  readonly #passed: ((bytes: Buffer) => void) | undefined;
  readonly #held: Held[] = [];
  #heldBytes = 0;
  /** null while nothing disturbs it. */
  #rule: Throttle | null = null;
  /** When the last piece is through. */
  #free = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isEnding = false;

  /** `passed` sees each piece after it was written. */
  constructor(from: Socket, to: Socket, passed?: (bytes: Buffer) => void) {
    this.#passed = passed;
    this.#from = from;
    this.#to = to;
    to.once('close', () => {
      clearTimeout(this.#timer);
      this.#takeHeld();
    });
  }

  /** Applies this rule from now on, also to data that is already buffered. */
  applyRules(rule: Throttle | null): void {
    const next = rule !== null && isFree(rule) ? null : rule;
    if (isDeepStrictEqual(this.#rule, next)) return;
    this.#rule = next;
    this.#free = 0;
    for (const { bytes } of this.#takeHeld()) this.#hold(bytes);
    this.#release();
  }

  /** Takes a piece, which is sent after all before it. Its bytes may be overwritten by the next read. */
  send(bytes: Buffer): void {
    if (this.#to.destroyed) return;
    if (this.#rule === null && this.#held.length === 0) {
      this.#write(bytes);
      if (this.#isWriting) this.#from.pause();
      return;
    }
    this.#hold(Buffer.from(bytes));
    if (this.#isFull) this.#from.pause();
    if (this.#held.length === 1) this.#release();
  }

  /** Ends the input. */
  end(): void {
    this.#isEnding = true;
    if (this.#held.length === 0) this.#to.end();
  }

  /** Whether the receiver has not yet taken all that was written. */
  get #isWriting(): boolean {
    return this.#to.writableLength > 0;
  }

  get #isFull(): boolean {
    return this.#heldBytes > MAX_HELD;
  }

  #takeHeld(): Held[] {
    this.#heldBytes = 0;
    return this.#held.splice(0);
  }

  #write(bytes: Buffer): void {
    this.#to.write(bytes, this.#written);
    this.#passed?.(bytes);
  }

  readonly #written = (error?: Error | null): void => {
    if (!error) this.#release();
  };

  #hold(bytes: Buffer): void {
    const now = performance.now();
    const { delayMs = 0, jitterMs = 0, bytesPerSecond = null } = this.#rule ?? {};
    const wait = delayMs + Math.random() * jitterMs;
    const takes = bytesPerSecond ? (bytes.length / bytesPerSecond) * 1000 : 0;
    this.#free = Math.max(this.#free + takes, now + wait + takes);
    this.#held.push({ bytes, due: this.#free });
    this.#heldBytes += bytes.length;
  }

  /** Sends what is due as far as the receiver takes it, and goes on when it takes more or when the next piece is due. */
  #release(): void {
    clearTimeout(this.#timer);
    const now = performance.now();
    let [next] = this.#held;
    for (; next && next.due <= now + 0.5 && !this.#isWriting; [next] = this.#held) {
      this.#held.shift();
      this.#heldBytes -= next.bytes.length;
      this.#write(next.bytes);
    }
    if (next && !this.#isWriting) this.#trickle(next, now);
    if (this.#isWriting) return;
    if (!this.#isFull) this.#from.resume();
    if (next) this.#timer = setTimeout(() => this.#release(), Math.min(next.due - now, TRICKLE_MS));
    else if (this.#isEnding) this.#to.end();
  }

  /** Sends the part of a piece that is through by now, unless that is too little to be worth it. */
  #trickle(piece: Held, now: number): void {
    const perMs = (this.#rule?.bytesPerSecond ?? Infinity) / 1000;
    const through = piece.bytes.length - Math.ceil((piece.due - now) * perMs);
    if (through < (perMs * TRICKLE_MS) / 2) return;
    this.#write(piece.bytes.subarray(0, through));
    piece.bytes = piece.bytes.subarray(through);
    this.#heldBytes -= through;
  }
}

function isFree({ delayMs, jitterMs, bytesPerSecond }: Throttle): boolean {
  return delayMs === 0 && jitterMs === 0 && bytesPerSecond === null;
}
