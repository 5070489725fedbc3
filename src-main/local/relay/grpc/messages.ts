import { constants, unzipSync } from 'node:zlib';
import { MessageStart } from './message-start';

/** A flag for compression, and the length. */
const PREFIX_BYTES = 5;

/** Cuts the data of one direction of a gRPC stream into messages. It keeps only the start of each. */
export class MessageReader {
  readonly #maxBytes: number;
  readonly #take: (message: MessageStart) => void;
  #prefixBytes = 0;
  #isCompressed = false;
  #length = 0;
  /** Bytes of the message that have come. */
  #seen = 0;
  /** Copies of the start of a message that comes in pieces. */
  readonly #kept: Buffer[] = [];

  /** `take` gets the first `maxBytes` of each message, once all of it has passed. They are valid only during the call. */
  constructor(maxBytes: number, take: (message: MessageStart) => void) {
    this.#maxBytes = maxBytes;
    this.#take = take;
  }

  read(bytes: Buffer, start: number, end: number): void {
    for (let at = start; at < end;) {
      for (; this.#prefixBytes < PREFIX_BYTES; at++) {
        if (at === end) return;
        if (this.#prefixBytes++ === 0) this.#isCompressed = bytes[at] !== 0;
        else this.#length = this.#length * 256 + bytes.readUInt8(at);
      }
      const count = Math.min(end - at, this.#length - this.#seen);
      const wanted = Math.max(0, Math.min(count, this.#maxBytes - this.#seen));
      this.#seen += count;
      if (this.#seen === this.#length) this.#finish(bytes.subarray(at, at + wanted));
      else if (wanted > 0) this.#kept.push(Buffer.from(bytes.subarray(at, at + wanted)));
      at += count;
    }
  }

  #finish(last: Buffer): void {
    const bytes = this.#kept.length === 0 ? last : Buffer.concat([...this.#kept.splice(0), last]);
    const message = this.#isCompressed ? inflated(bytes) : new MessageStart(bytes, 0, this.#length);
    this.#prefixBytes = this.#length = this.#seen = 0;
    this.#take(message);
  }
}

/** Reads gzip and deflate, as far as the bytes go. A message in another encoding has no fields. */
function inflated(bytes: Buffer): MessageStart {
  try {
    return new MessageStart(unzipSync(bytes, { finishFlush: constants.Z_SYNC_FLUSH }), 0, Infinity);
  } catch {
    return new MessageStart(bytes, 0, 0);
  }
}
