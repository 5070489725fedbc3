import { LiveKeys } from '../index/live-keys';

/** What each of the two indexes may take up. Ten million names of 25 bytes with a number take half of it. */
const MAX_MIB = 1024;
/** Texts are compared by this many bytes. */
const COMPARED = 200;
const [EMPTY, NUMBER, TEXT] = [0, 1, 2];

/**
 * Names in the order of their cells: empty cells, then numbers by value, then texts by their bytes; equal cells by name.
 * Entries are packed into key indexes as bytes that sort this way, so a name costs no object, and a change no new sort.
 */
export class Ranking {
  /** Entries of: rank, name, 0, the length of the rank. */
  readonly #byRank = new LiveKeys(MAX_MIB);
  /** Entries of: the length of the name, name, rank. */
  readonly #byName = new LiveKeys(MAX_MIB);

  get size(): number {
    return this.#byRank.index.size;
  }

  /** The name at a position. */
  at(position: number): Uint8Array {
    const entry = this.#byRank.index.at(position);
    return entry.subarray(entry.at(-1), -2);
  }

  /** Adds a name, or moves it. KEYS_TOO_LARGE. */
  set(name: Uint8Array, cell: string | null): void {
    this.delete(name);
    const rank = rankOf(cell);
    this.#byName.insert(Buffer.concat([headOf(name), rank]));
    this.#byRank.insert(ranked(name, rank));
  }

  delete(name: Uint8Array): void {
    const [head, { index }] = [headOf(name), this.#byName];
    const entry = index.at(index.rank(head));
    if (!head.equals(entry.subarray(0, head.length))) return;
    this.#byName.delete(entry);
    this.#byRank.delete(ranked(name, entry.subarray(head.length)));
  }
}

function headOf(name: Uint8Array): Buffer {
  const head = Buffer.allocUnsafe(4 + name.length);
  head.set(name, head.writeUInt32BE(name.length));
  return head;
}

function ranked(name: Uint8Array, rank: Uint8Array): Uint8Array {
  return Buffer.concat([rank, name, Uint8Array.of(0, rank.length)]);
}

function rankOf(cell: string | null): Uint8Array {
  if (cell === null) return Uint8Array.of(EMPTY);
  if (!/^-?\d{1,30}(\.\d+)?([eE][+-]?\d+)?$/.test(cell)) {
    const text = Buffer.from(cell.slice(0, COMPARED)).subarray(0, COMPARED);
    return Buffer.concat([Uint8Array.of(TEXT), text, Uint8Array.of(0)]);
  }
  // A double rounds integers above 2^53. What it loses decides between them.
  const rounded = Number(cell);
  const lost = /^-?\d{16,}$/.test(cell) ? Number(BigInt(cell) - BigInt(rounded)) : 0;
  return Buffer.concat([Uint8Array.of(NUMBER), sortable(rounded), sortable(lost)]);
}

/** A double as bytes that sort as the numbers do. */
function sortable(number: number): Uint8Array {
  const bytes = Buffer.allocUnsafe(8);
  bytes.writeDoubleBE(-Math.abs(number));
  return number < 0 ? bytes.map((byte) => ~byte) : bytes;
}
