import type { Damage } from '@shared/contract/base/reasons';

/** Wire types of protobuf's encoding; the two of its old groups are in no message of etcd. */
const VARINT = 0;
const BITS_64 = 1;
const LENGTH_DELIMITED = 2;
const BITS_32 = 5;

/** A varint carries 64 bits, seven in each byte. */
const VARINT_BYTES = 10;
/** This many bytes of a varint fit into a number's 53 bits. */
const EXACT_BYTES = 7;

/** A cache of recently read integers, indexed by their lowest byte. */
const recent = { numbers: new Float64Array(256), bigints: new Array<bigint>(256).fill(0n) };

/** Making a bigint takes longer than reading its field, and the events of a response share most of their figures. */
function bigintOf(value: number): bigint {
  const slot = value & 0xff;
  if (recent.numbers[slot] !== value) {
    recent.numbers[slot] = value;
    recent.bigints[slot] = BigInt(value);
  }
  return recent.bigints[slot] ?? 0n;
}

/** An answer is malformed. The message holds the code, because gRPC passes on only an error's message. */
export class MalformedMessage extends Error {
  override readonly name = 'Damaged';

  constructor(readonly damage: Damage) {
    super(damage);
  }
}

/**
 * Walks through the fields of a protobuf message in place. Throws MalformedMessage for malformed input. A walk always
 * ends, because each step advances and stays inside the message.
 */
export class Fields {
  no = 0;
  /** The value of a varint field. Exact up to 2^53; `int64` is exact. */
  value = 0;
  /** Where the field's bytes start: after its length, if it has one. */
  start = 0;
  end: number;
  /** Whether the field has a length: bytes, text, or a message. */
  hasLength = false;
  isVarint = false;
  readonly #bytes: Uint8Array;
  readonly #limit: number;

  constructor(bytes: Uint8Array, start: number, limit: number) {
    this.#bytes = bytes;
    this.#limit = limit;
    this.end = start;
  }

  /** Moves to the next field; false at the end. */
  next(): boolean {
    if (this.end === this.#limit) return false;
    const tag = this.#varint();
    const type = tag & 7;
    this.no = Math.floor(tag / 8);
    if (this.no === 0) throw new MalformedMessage('field-number');
    this.value = 0;
    this.hasLength = type === LENGTH_DELIMITED;
    this.isVarint = type === VARINT;
    this.start = this.end;
    if (type === VARINT) this.value = this.#varint();
    else if (type === LENGTH_DELIMITED) this.#skip(this.#varint());
    else if (type === BITS_64) this.#skip(8);
    else if (type === BITS_32) this.#skip(4);
    else throw new MalformedMessage('field-type');
    return true;
  }

  /** The fields of a message in this field. */
  inside(): Fields {
    if (!this.hasLength) throw new MalformedMessage('no-message');
    return new Fields(this.#bytes, this.start, this.end);
  }

  /** The bytes of this field: a view. */
  view(): Uint8Array {
    if (!this.hasLength) throw new MalformedMessage('no-message');
    return this.#bytes.subarray(this.start, this.end);
  }

  /** The value of a varint field as a signed number of 64 bits. */
  get int64(): bigint {
    if (!this.isVarint) throw new MalformedMessage('field-type');
    if (this.end - this.start <= EXACT_BYTES) return bigintOf(this.value);
    let value = 0n;
    for (let at = this.end - 1; at >= this.start; at--)
      value = (value << 7n) | BigInt((this.#bytes[at] ?? 0) & 0x7f);
    return BigInt.asIntN(64, value);
  }

  /** The value of a varint field that is true or false. */
  get flag(): boolean {
    if (!this.isVarint) throw new MalformedMessage('field-type');
    return this.value !== 0;
  }

  #skip(length: number): void {
    this.start = this.end;
    this.end += length;
    if (this.end > this.#limit) throw new MalformedMessage('cut-off');
  }

  /** Most tags and lengths have one byte. */
  #varint(): number {
    const first = this.#bytes[this.end] ?? 0;
    if (first >= 0x80 || this.end >= this.#limit) return this.#longVarint();
    this.end++;
    return first;
  }

  #longVarint(): number {
    let value = 0;
    const max = Math.min(this.#limit, this.end + VARINT_BYTES);
    for (let factor = 1; this.end < max; factor *= 128) {
      const byte = this.#bytes[this.end++] ?? 0;
      value += (byte & 0x7f) * factor;
      if (byte < 0x80) return value;
    }
    throw new MalformedMessage(this.end === this.#limit ? 'cut-off' : 'number-too-long');
  }
}
