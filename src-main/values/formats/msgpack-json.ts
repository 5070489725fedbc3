import { decodeTimestampExtension, EXT_TIMESTAMP } from '@msgpack/msgpack';
import { EncodeError } from '../format/format';
import { bytesText, MAX_DEPTH, floatText } from './data-json';
import { JsonBytes } from './json-bytes';

/** The first head of each family, as the specification names them. Within a family, each head doubles the width. */
export const Head = {
  fixmap: 0x80,
  fixarray: 0x90,
  fixstr: 0xa0,
  nil: 0xc0,
  bin8: 0xc4,
  ext8: 0xc7,
  float32: 0xca,
  uint8: 0xcc,
  int8: 0xd0,
  fixext1: 0xd4,
  str8: 0xd9,
  array16: 0xdc,
  map16: 0xde,
  negative: 0xe0,
} as const;

/** From `Head.nil` on. The second head is never used. */
const WORDS = ['null', undefined, 'false', 'true'];

/**
 * Writes one item of MessagePack as JSON, in one pass and without making objects of it. So fields keep their order, and 2.0
 * stays a float. Throws when the value is malformed, and TooLarge.
 */
export function msgpackToJson(value: Buffer): Buffer {
  const out = new JsonBytes();
  new Reader(value, out).item(0);
  return out.end();
}

class Reader {
  #at = 0;

  constructor(
    private readonly value: Buffer,
    private readonly out: JsonBytes,
  ) {}

  item(depth: number): void {
    if (depth > MAX_DEPTH) throw new EncodeError();
    const head = this.value[this.#take(1)] ?? 0;
    if (head < Head.fixmap) this.out.ascii(String(head));
    else if (head < Head.fixarray) this.#map(head - Head.fixmap, depth);
    else if (head < Head.fixstr) this.#list(head - Head.fixarray, depth);
    else if (head < Head.nil) this.#string(head - Head.fixstr);
    else if (head < Head.str8) this.out.ascii(this.#scalar(head));
    else if (head < Head.array16) this.#string(this.#unsigned(1 << (head - Head.str8)));
    else if (head < Head.map16) this.#list(this.#unsigned(2 << (head - Head.array16)), depth);
    else if (head < Head.negative) this.#map(this.#unsigned(2 << (head - Head.map16)), depth);
    else this.out.ascii(String(head - 0x100));
  }

  #list(length: number, depth: number): void {
    this.out.ascii('[');
    for (let left = length; left > 0; left--) {
      this.item(depth + 1);
      this.out.ascii(',');
    }
    this.out.close(']');
  }

  #map(length: number, depth: number): void {
    this.out.ascii('{');
    for (let left = length; left > 0; left--) {
      const start = this.out.length;
      // A key may have nothing inside it: each level would double its escapes.
      this.item(MAX_DEPTH);
      this.out.quoteFrom(start);
      this.out.ascii(':');
      this.item(depth + 1);
      this.out.ascii(',');
    }
    this.out.close('}');
  }

  #string(length: number): void {
    this.out.utf8(this.value, this.#take(length), this.#at);
  }

  #scalar(head: number): string {
    if (head >= Head.fixext1) return this.#extension(1 << (head - Head.fixext1));
    if (head >= Head.int8) return this.#integer(1 << (head - Head.int8), true);
    if (head >= Head.uint8) return this.#integer(1 << (head - Head.uint8), false);
    if (head > Head.float32) return floatText(this.value.readDoubleBE(this.#take(8)));
    if (head === Head.float32) return floatText(this.value.readFloatBE(this.#take(4)));
    if (head >= Head.ext8) return this.#extension(this.#unsigned(1 << (head - Head.ext8)));
    if (head >= Head.bin8) return bytesText(this.#bytes(this.#unsigned(1 << (head - Head.bin8))));
    const word = WORDS[head - Head.nil];
    if (word === undefined) throw new EncodeError();
    return word;
  }

  #integer(width: number, isSigned: boolean): string {
    const { value } = this;
    const at = this.#take(width);
    if (width === 8) return String(isSigned ? value.readBigInt64BE(at) : value.readBigUInt64BE(at));
    return String(isSigned ? value.readIntBE(at, width) : value.readUIntBE(at, width));
  }

  #extension(length: number): string {
    const type = this.value.readInt8(this.#take(1));
    const data = this.#bytes(length);
    return type === EXT_TIMESTAMP
      ? `{"$time":"${decodeTimestampExtension(data).toISOString()}"}`
      : `{"$extension":${type},"data":${bytesText(data)}}`;
  }

  #unsigned(width: number): number {
    return this.value.readUIntBE(this.#take(width), width);
  }

  #bytes(length: number): Buffer {
    return this.value.subarray(this.#take(length), this.#at);
  }

  /** Moves past this many bytes, and returns where they begin. */
  #take(length: number): number {
    const start = this.#at;
    this.#at += length;
    if (this.#at > this.value.length) throw new EncodeError();
    return start;
  }
}
