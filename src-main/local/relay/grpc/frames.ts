import { HeaderReader, type Headers } from './headers';

// HTTP/2's frames: RFC 9113, sections 4.1 and 6.
const HEAD_BYTES = 9;
const [DATA, HEADERS, RST_STREAM, GOAWAY, CONTINUATION] = [0, 1, 3, 7, 9];
const [END_STREAM, END_HEADERS, PADDED, PRIORITY] = [0x1, 0x4, 0x8, 0x20];
const PRIORITY_BYTES = 5;
const STREAM_BITS = 0x7fff_ffff;

/** gRPC's libraries refuse far smaller headers. Bytes. */
const MAX_KEPT_BYTES = 2 ** 20;

/** What one side of a connection says. Bytes are valid only during the call. */
interface FrameListener {
  headers(stream: number, headers: Headers, isLast: boolean): void;
  /** A piece of a stream's data, without padding. */
  data(stream: number, bytes: Buffer, start: number, end: number): void;
  reset(stream: number, code: number): void;
  /** The sender ends the connection, and will not work on the streams after `lastStream`. */
  goAway(lastStream: number): void;
}

/** Reads the frames of one direction of a connection, after its preface. It never copies data. */
export class FrameReader {
  readonly #listener: FrameListener;
  readonly #headers = new HeaderReader();
  readonly #head = Buffer.alloc(HEAD_BYTES);
  #headBytes = 0;
  #type = 0;
  #flags = 0;
  #stream = 0;
  /** Bytes of the frame's payload that are still to come. */
  #left = 0;
  /** How many of the payload's last bytes are padding; null until its first byte has told. */
  #padding: number | null = 0;
  /** The flags of the frame that began the header block. */
  #blockFlags = 0;
  /** Copies of a payload that came in pieces, or of a header block that came in several frames. */
  #kept: Buffer[] = [];
  #keptBytes = 0;

  constructor(listener: FrameListener) {
    this.#listener = listener;
  }

  /** Takes the next bytes, which may end anywhere. Throws for what is not HTTP/2, and is then of no more use. */
  read(bytes: Buffer): void {
    for (let at = 0; at < bytes.length;) {
      if (this.#left === 0) {
        at = this.#readHead(bytes, at);
        continue;
      }
      if (this.#padding === null) {
        this.#padding = bytes.readUInt8(at++);
        if (this.#padding > --this.#left) throw new RangeError('padding');
        if (this.#left === this.#padding) this.#content(bytes, at, at, true);
        continue;
      }
      const content = this.#left - this.#padding;
      const end = Math.min(bytes.length, at + (content > 0 ? content : this.#left));
      if (content > 0) this.#content(bytes, at, end, end - at === content);
      this.#left -= end - at;
      at = end;
    }
  }

  /** Returns where it stopped. */
  #readHead(bytes: Buffer, at: number): number {
    if (this.#headBytes === 0 && at + HEAD_BYTES <= bytes.length) {
      this.#begin(bytes, at);
      return at + HEAD_BYTES;
    }
    const copied = bytes.copy(this.#head, this.#headBytes, at);
    this.#headBytes = (this.#headBytes + copied) % HEAD_BYTES;
    if (this.#headBytes === 0) this.#begin(this.#head, 0);
    return at + copied;
  }

  #begin(bytes: Buffer, at: number): void {
    this.#left = bytes.readUIntBE(at, 3);
    this.#type = bytes.readUInt8(at + 3);
    this.#flags = bytes.readUInt8(at + 4);
    this.#stream = bytes.readUInt32BE(at + 5) & STREAM_BITS;
    this.#padding = (this.#type === DATA || this.#type === HEADERS) && this.#flags & PADDED ? null : 0;
    if (this.#type === HEADERS) this.#blockFlags = this.#flags;
    if (this.#left === 0) this.#content(bytes, at, at, true);
  }

  /** Takes a piece of the payload without its padding. */
  #content(bytes: Buffer, start: number, end: number, isLast: boolean): void {
    switch (this.#type) {
      case DATA:
        this.#listener.data(this.#stream, bytes, start, end);
        return;
      case HEADERS:
      case CONTINUATION: {
        const block = this.#collect(bytes.subarray(start, end), isLast && (this.#flags & END_HEADERS) !== 0);
        if (!block) return;
        const headers = this.#headers.read(
          this.#blockFlags & PRIORITY ? block.subarray(PRIORITY_BYTES) : block,
        );
        this.#listener.headers(this.#stream, headers, (this.#blockFlags & END_STREAM) !== 0);
        return;
      }
      case RST_STREAM:
      case GOAWAY: {
        const number = this.#collect(bytes.subarray(start, end), isLast)?.readUInt32BE(0);
        if (number === undefined) return;
        if (this.#type === GOAWAY) this.#listener.goAway(number & STREAM_BITS);
        else this.#listener.reset(this.#stream, number);
      }
    }
  }

  /** All pieces as one, once the last has come; until then null. */
  #collect(piece: Buffer, isLast: boolean): Buffer | null {
    if (isLast && this.#keptBytes === 0) return piece;
    if (piece.length > 0) this.#kept.push(Buffer.from(piece));
    this.#keptBytes += piece.length;
    if (this.#keptBytes > MAX_KEPT_BYTES) throw new RangeError('long');
    if (!isLast) return null;
    this.#keptBytes = 0;
    return Buffer.concat(this.#kept.splice(0));
  }
}
