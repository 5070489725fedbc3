import { isBefore } from '@shared/key-ranges';
import { LiveKeys } from '../index/live-keys';

/** What each of the two indexes may take up. Ten million names of 25 bytes with a number take half of it. */
const MAX_MIB = 1024;
/** Texts are compared by this many bytes. */
const COMPARED = 200;
/** The length of a name takes this many bytes. */
const HEAD = 4;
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
  /** No name that was ever set comes after it. Names mostly come in order, which saves looking for them. */
  #greatest: Uint8Array = new Uint8Array();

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
    const rank = rankOf(cell);
    const named = headOf(name, rank.length);
    named.set(rank, HEAD + name.length);
    if (isBefore(this.#greatest, name)) this.#greatest = named.subarray(HEAD, HEAD + name.length);
    else this.delete(name);
    this.#byName.insert(named);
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

/** With `room` more bytes at its end. */
function headOf(name: Uint8Array, room = 0): Buffer {
  const head = Buffer.allocUnsafe(HEAD + name.length + room);
  head.set(name, head.writeUInt32BE(name.length));
  return head;
}

function ranked(name: Uint8Array, rank: Uint8Array): Uint8Array {
  const entry = Buffer.allocUnsafe(rank.length + name.length + 2);
  entry.set(rank);
  entry.set(name, rank.length);
  entry.writeUInt16BE(rank.length, entry.length - 2);
  return entry;
}

function rankOf(cell: string | null): Uint8Array {
  if (cell === null) return Uint8Array.of(EMPTY);
  if (!/^-?\d{1,30}(\.\d+)?([eE][+-]?\d+)?$/.test(cell)) {
    const text = Buffer.from(cell.slice(0, COMPARED)).subarray(0, COMPARED);
    return Buffer.concat([Uint8Array.of(TEXT), text, Uint8Array.of(0)]);
  }
  // A double rounds integers above 2^53. What it loses decides between them.
  const rounded = Number(cell);
  const lost = cell.length > 15 && /^-?\d+$/.test(cell) ? Number(BigInt(cell) - BigInt(rounded)) : 0;
  // Most numbers lose nothing, so the sign of the loss comes first, and a short rank is quicker to move.
  const rank = Buffer.allocUnsafe(lost === 0 ? 10 : 18);
  rank[0] = NUMBER;
  putSortable(rank, 1, rounded);
  rank[9] = Math.sign(lost) + 1;
  if (lost !== 0) putSortable(rank, 10, lost);
  return rank;
}

/** Writes a double as eight bytes that sort as the numbers do. */
function putSortable(into: Buffer, start: number, number: number): void {
  const end = into.writeDoubleBE(-Math.abs(number), start);
  if (number < 0) for (let at = start; at < end; at++) into[at] = ~(into[at] ?? 0);
}
