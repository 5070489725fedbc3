import { ByteStrings, Column } from './packed';

/** Holds each key's name once, and numbers the names in the order in which they come. */
export class KeyNames {
  readonly names = new ByteStrings();
  readonly #hashes = new Column(Uint32Array);
  /** A hash table with linear probing, at most half full. A slot has an ID plus one, or 0. */
  #slots = new Uint32Array(1024);

  /** The ID of the name in these bytes. Adds the name when it is new. */
  idOf(source: Uint8Array, from: number, to: number): number {
    const hash = hashOf(source, from, to);
    const mask = this.#slots.length - 1;
    let slot = hash & mask;
    for (let found = this.#slots[slot]; found; found = this.#slots[slot]) {
      if (this.#hashes.at(found - 1) === hash && this.#is(found - 1, source, from, to)) return found - 1;
      slot = (slot + 1) & mask;
    }
    this.names.append(source, from, to);
    this.names.finish();
    this.#hashes.push(hash);
    this.#slots[slot] = this.names.length;
    if (this.names.length * 2 > mask) this.#grow();
    return this.names.length - 1;
  }

  #is(id: number, source: Uint8Array, from: number, to: number): boolean {
    const { names } = this;
    return names.bytes.compare(source, from, to, names.start(id), names.end(id)) === 0;
  }

  #grow(): void {
    const slots = new Uint32Array(this.#slots.length * 2);
    const mask = slots.length - 1;
    for (let id = 0; id < this.names.length; id++) {
      let slot = this.#hashes.at(id) & mask;
      while (slots[slot]) slot = (slot + 1) & mask;
      slots[slot] = id + 1;
    }
    this.#slots = slots;
  }
}

/** FNV-1a, with the high bits folded into the low ones that pick a slot. */
function hashOf(source: Uint8Array, from: number, to: number): number {
  let hash = 0x811c9dc5;
  for (let at = from; at < to; at++) hash = Math.imul(hash ^ (source[at] ?? 0), 0x01000193);
  return (hash ^ (hash >>> 15)) >>> 0;
}

/**
 * The indexes of distinct names in etcd's byte order. Uses three-way radix quicksort (Bentley and Sedgewick, 1997), which does not
 * compare a shared prefix again and again.
 */
export function sortedOrder(names: ByteStrings): Uint32Array {
  const order = new Uint32Array(names.length).map((_, index) => index);
  const { bytes } = names;
  const byteAt = (place: number, depth: number) => {
    const id = order[place] ?? 0;
    const at = names.start(id) + depth;
    return at < names.end(id) ? (bytes[at] ?? 0) : -1;
  };
  const swap = (one: number, other: number) => {
    const id = order[one] ?? 0;
    order[one] = order[other] ?? 0;
    order[other] = id;
  };
  const parts = [{ from: 0, to: order.length, depth: 0 }];
  for (let part = parts.pop(); part; part = parts.pop()) {
    const { from, to, depth } = part;
    const pivot = byteAt(from + Math.floor(Math.random() * (to - from)), depth);
    let [below, above] = [from, to];
    for (let place = from; place < above;) {
      const byte = byteAt(place, depth);
      if (byte < pivot) swap(below++, place++);
      else if (byte > pivot) swap(place, --above);
      else place++;
    }
    if (below - from > 1) parts.push({ from, to: below, depth });
    if (above - below > 1) parts.push({ from: below, to: above, depth: depth + 1 });
    if (to - above > 1) parts.push({ from: above, to, depth });
  }
  return order;
}
