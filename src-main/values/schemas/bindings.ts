import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { bytesEqual } from '@shared/bytes';
import { type ConnectionRef, connectionRef } from '@shared/contract/base/connection-ref';
import type { Binding, BindingsState, BoundKeys } from '@shared/contract/schemas';
import * as v from 'valibot';
import { Failure } from '../../base/failure';
import { FileFormat } from '../../base/files/file-format';
import { StoredFile } from '../../base/files/stored-file';
import { type Live, LiveValue } from '../../base/live';
import type { Log } from '../../base/log';
import type { BoundMessage } from '../format/format';
import { refused } from './refusal';

/** `schemas.json`. Bytes are base64, and bindings of the same schema share its set. To change it, see `FileFormat`. */
const stored = v.object({
  bindings: v.array(
    v.object({
      connection: connectionRef,
      prefix: v.string(),
      suffix: v.string(),
      type: v.string(),
      schema: v.string(),
    }),
  ),
  sets: v.record(v.string(), v.string()),
});
type Stored = v.InferOutput<typeof stored>;

/** Half of what a kept file may have. */
const MAX_STORED = 8 * 2 ** 20;

interface Entry extends Binding {
  readonly connection: ConnectionRef;
  readonly set: Uint8Array;
}

const idOf = (ref: ConnectionRef) => (ref.kind === 'local' ? ref.cluster : ref.id);
const isOn = ({ connection }: Entry, on: ConnectionRef) =>
  connection.kind === on.kind && idOf(connection) === idOf(on);
const toBase64 = (bytes: Uint8Array) => Buffer.from(bytes).toString('base64');
const fromBase64 = (text: string) => new Uint8Array(Buffer.from(text, 'base64'));

function covers({ prefix, suffix }: BoundKeys, key: Uint8Array): boolean {
  const end = key.length - suffix.length;
  return prefix.every((byte, at) => key[at] === byte) && suffix.every((byte, at) => key[end + at] === byte);
}

function entriesOf(content: Stored): Entry[] {
  const sets = new Map(Object.entries(content.sets).map(([id, set]) => [id, fromBase64(set)]));
  return content.bindings.flatMap((each) => {
    const set = sets.get(each.schema);
    return set ? { ...each, prefix: fromBase64(each.prefix), suffix: fromBase64(each.suffix), set } : [];
  });
}

function storedOf(entries: readonly Entry[]): Stored {
  const sets: Stored['sets'] = {};
  const bindings = entries.map(({ set, ...each }) => {
    sets[each.schema] ??= toBase64(set);
    return { ...each, prefix: toBase64(each.prefix), suffix: toBase64(each.suffix) };
  });
  return { bindings, sets };
}

/** Which keys of which connection have which protobuf message. Each change is on disk before it returns. */
export class Bindings {
  readonly #file: StoredFile<Stored>;
  readonly #entries: LiveValue<readonly Entry[]>;
  readonly #isThere: (connection: ConnectionRef) => boolean;
  /** A connection that is missing from the start is not deleted: its record may be unreadable for now. */
  readonly #seen = new WeakSet<Entry>();

  constructor(dataFolder: string, isThere: (connection: ConnectionRef) => boolean, log: Log) {
    const path = join(dataFolder, 'schemas.json');
    this.#file = new StoredFile({ path, format: FileFormat.first(stored), what: 'schemas', log });
    this.#entries = new LiveValue<readonly Entry[]>(this.#file.content ? entriesOf(this.#file.content) : []);
    this.#isThere = isThere;
    this.retain();
  }

  /** See `schemas.bindings` of the contract. */
  of(connection: ConnectionRef): Live<BindingsState> {
    const [entries, problem] = [this.#entries, this.#file.problem?.value ?? null];
    return {
      get value() {
        const own = entries.value.filter((each) => isOn(each, connection));
        return {
          bindings: own.map(({ prefix, suffix, type, schema }) => ({ prefix, suffix, type, schema })),
          problem,
        };
      },
      onChange: (listener) => entries.onChange(listener),
    };
  }

  /** The message of the most specific binding that covers a key. */
  messageOf(connection: ConnectionRef, key: Uint8Array): BoundMessage | null {
    const found = this.#entries.value.find((each) => isOn(each, connection) && covers(each, key));
    return found ? { id: found.schema, set: found.set, type: found.type } : null;
  }

  /** See `schemas.add` of the contract. */
  bind(wanted: Omit<Entry, 'schema'>): void {
    const { connection, set } = wanted;
    if (!this.#isThere(connection))
      throw new Failure('NOT_FOUND', { what: 'connection', name: idOf(connection) });
    const entry = { ...wanted, schema: createHash('sha256').update(set).digest('hex') };
    const entries = [...this.#without(connection, wanted), entry];
    if (JSON.stringify(storedOf(entries)).length > MAX_STORED) throw refused('full');
    this.#seen.add(entry);
    this.#save(
      entries.sort((a, b) => b.prefix.length - a.prefix.length || b.suffix.length - a.suffix.length),
    );
  }

  /** Removes a binding, and its schema if no other uses it. */
  unbind(connection: ConnectionRef, keys: BoundKeys): void {
    this.#save(this.#without(connection, keys));
  }

  /** Removes the bindings of connections that were deleted. */
  retain(): void {
    const all = this.#entries.value;
    for (const each of all) if (this.#isThere(each.connection)) this.#seen.add(each);
    const kept = all.filter((each) => this.#isThere(each.connection) || !this.#seen.has(each));
    if (kept.length < all.length) this.#save(kept);
  }

  #without(connection: ConnectionRef, { prefix, suffix }: BoundKeys): Entry[] {
    return this.#entries.value.filter(
      (each) =>
        !(isOn(each, connection) && bytesEqual(each.prefix, prefix) && bytesEqual(each.suffix, suffix)),
    );
  }

  #save(entries: readonly Entry[]): void {
    this.#file.write(storedOf(entries));
    this.#entries.value = entries;
  }
}
