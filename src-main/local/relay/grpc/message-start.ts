import { Fields } from '../../../etcd/fields';

/** The first bytes of a protobuf message. A field that lies after them, or after malformed bytes, counts as absent. */
export class MessageStart {
  readonly #bytes: Buffer;
  readonly #start: number;
  readonly #end: number;

  /** The whole message goes from `start` to `end`, which may lie after the bytes. */
  constructor(bytes: Buffer, start: number, end: number) {
    this.#bytes = bytes;
    this.#start = start;
    this.#end = end;
  }

  /** 0 when it is absent. */
  int64(no: number): bigint {
    const field = this.#find(no);
    return field?.isVarint && field.end <= this.#bytes.length ? field.int64 : 0n;
  }

  flag(no: number): boolean {
    return this.int64(no) !== 0n;
  }

  /** As much of a field as there is; empty when it is absent. */
  bytes(no: number): Buffer {
    const field = this.#find(no);
    return field?.hasLength ? this.#bytes.subarray(field.start, field.end) : this.#bytes.subarray(0, 0);
  }

  /** The first message in a field. */
  inside(no: number): MessageStart | null {
    const field = this.#find(no);
    return field?.hasLength ? new MessageStart(this.#bytes, field.start, field.end) : null;
  }

  /** All messages in a repeated field. */
  each(no: number): MessageStart[] {
    return this.#findAll(no).map(({ start, end }) => new MessageStart(this.#bytes, start, end));
  }

  /** The values of a repeated enum whose numbers are below 128, packed or not. */
  enums(no: number): number[] {
    return this.#findAll(no).flatMap(({ start, end }) => [...this.#bytes.subarray(start, end)]);
  }

  #findAll(no: number): Fields[] {
    const all: Fields[] = [];
    for (let field = this.#find(no); field; field = this.#find(no, field.end)) all.push(field);
    return all;
  }

  #find(no: number, from = this.#start): Fields | null {
    const fields = new Fields(this.#bytes, from, this.#end);
    try {
      while (fields.end < this.#bytes.length && fields.next()) if (fields.no === no) return fields;
    } catch {
      // etcd tells the client what is wrong with its message.
    }
    return null;
  }
}
