import { readSync } from 'node:fs';
import { BoltDamaged, walkBolt } from '../../../etcd/backend/bolt';
import { Fields } from '../../../etcd/fields';
import { fieldSize, type MessageWriter } from '../../../etcd/server/message-writer';
import { KeyNames } from './key-names';
import { ByteStrings, Column } from './packed';

/** The numbers of the fields of etcd's KeyValue. */
export const KV_FIELD = {
  key: 1,
  createRevision: 2,
  modRevision: 3,
  version: 4,
  value: 5,
  lease: 6,
} as const;
export type Figure = Exclude<keyof typeof KV_FIELD, 'key' | 'value'>;

/** An entry's key is its revision, `_` and its place in the transaction. That of a deletion has a `t` behind it. */
const REVISION_BYTES = 17;
const DELETED = 't'.charCodeAt(0);
const REPORT_EVERY_BYTES = 4 * 2 ** 20;

/**
 * The puts and deletions in a database, numbered in the order in which they happened. Each takes about 40 bytes, besides its
 * key's name. Values stay in the file.
 */
export class Changes {
  /** The names of the keys, by their IDs. */
  readonly names: ByteStrings;
  /** The revision of the last entry; 0 without any. */
  readonly lastRevision: number;
  readonly #descriptor: number;
  readonly #revisions = new Column(Float64Array);
  readonly #keys = new Column(Uint32Array);
  readonly #valueOffsets = new Column(Float64Array);
  readonly #valueSizes = new Column(Uint32Array);
  /** The encoded fields besides key and value. A deletion has none. */
  readonly #figures = new ByteStrings();

  /** Reads the open file, and tells `onRead` now and then how many bytes are done. Throws as `walkBolt`, and MalformedMessage. */
  constructor(descriptor: number, onRead: (bytes: number) => void) {
    this.#descriptor = descriptor;
    const keys = new KeyNames();
    let [last, lastPlace, read, reported] = [0, 0, 0, 0];
    walkBolt(descriptor, 'key', (at, entry, offset) => {
      const [revision, place] = [numberAt(at, 0), numberAt(at, 9)];
      const isDeletion = at.length === REVISION_BYTES + 1 && at[REVISION_BYTES] === DELETED;
      if (!isDeletion && at.length !== REVISION_BYTES) throw new BoltDamaged();
      if (revision < last || (revision === last && place <= lastPlace)) throw new BoltDamaged();
      [last, lastPlace] = [revision, place];
      // A restore that raised the revision left an empty entry there.
      if (entry.length > 0) this.#add(keys, entry, { revision, offset, isDeletion });
      read += at.length + entry.length;
      if (read - reported >= REPORT_EVERY_BYTES) onRead((reported = read));
    });
    this.names = keys.names;
    this.lastRevision = last;
  }

  get length(): number {
    return this.#revisions.length;
  }

  revision(change: number): number {
    return this.#revisions.at(change);
  }

  keyId(change: number): number {
    return this.#keys.at(change);
  }

  key(change: number): Buffer {
    return this.names.view(this.keyId(change));
  }

  isDeletion(change: number): boolean {
    return this.#figures.size(change) === 0;
  }

  figure(change: number, name: Figure): bigint {
    const figures = this.#figures;
    const fields = new Fields(figures.bytes, figures.start(change), figures.end(change));
    while (fields.next()) if (fields.no === KV_FIELD[name]) return fields.int64;
    return 0n;
  }

  /** Reads the file. */
  value(change: number): Buffer {
    const value = Buffer.allocUnsafe(this.#valueSizes.at(change));
    this.#readValue(change, value, 0);
    return value;
  }

  /** The size of what `write` writes. */
  encodedSize(change: number, keysOnly: boolean): number {
    const valueSize = keysOnly ? 0 : this.#valueSizes.at(change);
    const key = fieldSize(this.names.size(this.keyId(change)));
    return key + this.#figures.size(change) + (valueSize > 0 ? fieldSize(valueSize) : 0);
  }

  /** Writes the fields of a put's KeyValue. Reads the file, unless `keysOnly`. */
  write(writer: MessageWriter, change: number, keysOnly: boolean): void {
    const [names, figures, id] = [this.names, this.#figures, this.keyId(change)];
    writer.field(KV_FIELD.key, names.size(id));
    writer.append(names.bytes, names.start(id), names.end(id));
    writer.append(figures.bytes, figures.start(change), figures.end(change));
    const valueSize = this.#valueSizes.at(change);
    if (keysOnly || valueSize === 0) return;
    writer.field(KV_FIELD.value, valueSize);
    this.#readValue(change, writer.bytes, writer.skip(valueSize));
  }

  #readValue(change: number, into: Buffer, at: number): void {
    const size = this.#valueSizes.at(change);
    if (readSync(this.#descriptor, into, at, size, this.#valueOffsets.at(change)) < size)
      throw new BoltDamaged();
  }

  #add(keys: KeyNames, entry: Buffer, { revision, offset, isDeletion }: Entry): void {
    const fields = new Fields(entry, 0, entry.length);
    let [id, valueStart, valueEnd, modRevision] = [-1, 0, 0, 0];
    for (let start = 0; fields.next(); start = fields.end) {
      if (fields.no === KV_FIELD.key) id = keys.idOf(entry, fields.start, fields.end);
      else if (fields.no === KV_FIELD.value) [valueStart, valueEnd] = [fields.start, fields.end];
      else if (!fields.isVarint) throw new BoltDamaged();
      else if (!isDeletion) this.#figures.append(entry, start, fields.end);
      if (fields.no === KV_FIELD.modRevision) modRevision = fields.value;
    }
    if (id < 0 || (!isDeletion && modRevision !== revision)) throw new BoltDamaged();
    this.#figures.finish();
    this.#revisions.push(revision);
    this.#keys.push(id);
    this.#valueOffsets.push(offset + valueStart);
    this.#valueSizes.push(valueEnd - valueStart);
  }
}

interface Entry {
  readonly revision: number;
  /** Where it is in the file. */
  readonly offset: number;
  readonly isDeletion: boolean;
}

/** Reads 8 bytes, big-endian. No cluster comes near 2^53 revisions. */
export function numberAt(bytes: Buffer, at: number): number {
  const value = bytes.readUInt32BE(at) * 2 ** 32 + bytes.readUInt32BE(at + 4);
  if (!Number.isSafeInteger(value)) throw new BoltDamaged();
  return value;
}
