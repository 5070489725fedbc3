import hpack from 'hpack.js';

/** No other header's value is kept, not even in the table. So no token is. */
const WANTED = [':path', 'user-agent', 'grpc-timeout', 'grpc-status', 'grpc-message'] as const;
type Wanted = (typeof WANTED)[number];
export type Headers = Partial<Record<Wanted, string>>;

/** A table has this size until its sender announces another (RFC 9113, 6.5.2). Bytes. */
const FIRST_TABLE_BYTES = 4096;
/** Far more than any gRPC library allows its peer. Bytes. */
const MAX_TABLE_BYTES = 2 ** 20;

/**
 * Decodes the header blocks of one direction of a connection (HPACK, RFC 7541). It must see every block, because each can
 * change the table. The library's own decompressor is a stream, which takes twice as long.
 */
export class HeaderReader {
  readonly #decoder = hpack.decoder.create();
  readonly #table = hpack.table.create({ maxSize: MAX_TABLE_BYTES });

  constructor() {
    this.#table.updateSize(FIRST_TABLE_BYTES);
  }

  /** Throws for a malformed block, and is then of no more use. */
  read(block: Buffer): Headers {
    const decoder = this.#decoder;
    const headers: Headers = {};
    decoder.push(block);
    // The first bits of a field tell its form: sections 6.1, 6.2.1, 6.3, and 6.2.2 or 6.2.3.
    while (!decoder.isEmpty()) {
      if (decoder.decodeBit()) {
        const { name, value } = this.#table.lookup(decoder.decodeInt());
        if (isWanted(name)) headers[name] = value;
      } else if (decoder.decodeBit()) this.#readLiteral(headers, true);
      else if (decoder.decodeBit()) this.#table.updateSize(decoder.decodeInt());
      else {
        decoder.decodeBit();
        this.#readLiteral(headers, false);
      }
    }
    return headers;
  }

  #readLiteral(headers: Headers, isIndexed: boolean): void {
    const index = this.#decoder.decodeInt();
    const name =
      index === 0 ? hpack.utils.stringify(this.#decoder.decodeStr()) : this.#table.lookup(index).name;
    const bytes = this.#decoder.decodeStr();
    const value = isWanted(name) ? (headers[name] = hpack.utils.stringify(bytes)) : '';
    if (isIndexed) this.#table.add(name, value, name.length, bytes.length);
  }
}

function isWanted(name: string): name is Wanted {
  return WANTED.some((wanted) => wanted === name);
}

const UNIT_MS: Readonly<Record<string, number>> = {
  H: 3_600_000,
  M: 60_000,
  S: 1000,
  m: 1,
  u: 1e-3,
  n: 1e-6,
};

/** How long the client waits for a call, from `grpc-timeout`. Milliseconds; Infinity without a limit. */
export function timeoutOf({ 'grpc-timeout': text = '' }: Headers): number {
  const unit = UNIT_MS[text.slice(-1)];
  return unit === undefined ? Infinity : Number(text.slice(0, -1)) * unit;
}
