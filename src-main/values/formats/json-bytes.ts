import { checkSize } from '../format/format';

const BLANK = 0x20;
const QUOTE = 0x22;
const COMMA = 0x2c;
const BACKSLASH = 0x5c;
const TILDE = 0x7e;

const isPlain = (code: number) => code >= BLANK && code <= TILDE && code !== QUOTE && code !== BACKSLASH;

/** Writes JSON as UTF-8, without a string for each part. Throws TooLarge rather than grow beyond what a step may make. */
export class JsonBytes {
  length = 0;
  #bytes = Buffer.allocUnsafe(256);

  ascii(text: string): void {
    const bytes = this.#roomFor(text.length);
    for (let at = 0; at < text.length; at++) bytes[this.length++] = text.charCodeAt(at);
  }

  /** Adds a text in quotes. Most need no escapes, and are copied in one pass. */
  string(text: string): void {
    const bytes = this.#roomFor(text.length + 2);
    let end = this.length;
    bytes[end++] = QUOTE;
    for (let at = 0; at < text.length; at++) {
      const code = text.charCodeAt(at);
      if (!isPlain(code)) {
        const escaped = JSON.stringify(text);
        this.length += this.#roomFor(Buffer.byteLength(escaped)).write(escaped, this.length);
        return;
      }
      bytes[end++] = code;
    }
    bytes[end++] = QUOTE;
    this.length = end;
  }

  /** The same for the UTF-8 in `[from, to)`. */
  utf8(source: Buffer, from: number, to: number): void {
    const bytes = this.#roomFor(to - from + 2);
    let [at, end] = [from, this.length];
    bytes[end++] = QUOTE;
    while (at < to && isPlain(source[at] ?? 0)) bytes[end++] = source[at++] ?? 0;
    bytes[end++] = QUOTE;
    if (at === to) this.length = end;
    else this.string(source.toString('utf8', from, to));
  }

  /** Turns what was written from `start` on into a string, unless it is one. */
  quoteFrom(start: number): void {
    if (this.#bytes[start] === QUOTE) return;
    const text = this.#bytes.toString('utf8', start, this.length);
    this.length = start;
    this.string(text);
  }

  /** Ends a list or an object, in place of the comma after its last item. */
  close(bracket: ']' | '}'): void {
    if (this.#bytes[this.length - 1] === COMMA) this.length--;
    this.ascii(bracket);
  }

  /** A copy of all that was written. */
  end(): Buffer {
    return Buffer.from(this.#bytes.subarray(0, this.length));
  }

  #roomFor(more: number): Buffer {
    const needed = this.length + more;
    if (needed <= this.#bytes.length) return this.#bytes;
    checkSize(needed);
    return (this.#bytes = Buffer.concat([this.#bytes], 2 * needed));
  }
}
