const LENGTH_DELIMITED = 2;

/** The size of a field of this many bytes, with its tag and length. For field numbers below 16. */
export function fieldSize(length: number): number {
  let size = 2 + length;
  for (let rest = length; rest >= 0x80; rest >>>= 7) size++;
  return size;
}

/** Writes a protobuf message of a known size from encoded parts, many times faster than the general encoder. */
export class MessageWriter {
  readonly bytes: Buffer;
  #end = 0;

  constructor(size: number) {
    this.bytes = Buffer.allocUnsafe(size);
  }

  /** Begins a field, whose `length` bytes must follow. */
  field(no: number, length: number): void {
    this.bytes[this.#end++] = no * 8 + LENGTH_DELIMITED;
    let rest = length;
    for (; rest >= 0x80; rest >>>= 7) this.bytes[this.#end++] = (rest & 0x7f) | 0x80;
    this.bytes[this.#end++] = rest;
  }

  /** For short runs, for which a loop is faster than a call of `copy`. */
  append(source: Uint8Array, from: number, to: number): void {
    const { bytes } = this;
    for (let at = from; at < to; at++) bytes[this.#end++] = source[at] ?? 0;
  }

  /** Leaves room for bytes that the caller fills in, and returns where it starts. */
  skip(length: number): number {
    this.#end += length;
    return this.#end - length;
  }
}

/** Encodes one field that holds a message. Encoded fields that are joined form a message. */
export function messageField(no: number, message: Uint8Array): Buffer {
  const writer = new MessageWriter(fieldSize(message.length));
  writer.field(no, message.length);
  writer.bytes.set(message, writer.skip(message.length));
  return writer.bytes;
}
