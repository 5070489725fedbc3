import type { Entry } from '../../base/bytes/entry';
import type { Disposable } from '../../base/lifecycle';
import { range } from '../../etcd/calls/kv';
import { readEach } from '../../etcd/calls/value-pages';
import type { CallOptions } from '../../etcd/client/call-options';
import { VALUE_DEADLINE } from '../../etcd/limits';
import { Cursor } from './cursor';
import { countIn, rangeAround } from './key-counts';
import type { Target } from './target';

/** Tells what some keys hold now. */
export interface Lookup extends Disposable {
  /** null for an absent key. Answers for the first keys, at least one, so that large values do not pile up. */
  find(keys: readonly Uint8Array[]): Promise<(Entry | null)[]>;
}

/** What is known beforehand of the keys that will be looked up. */
interface Sought {
  readonly prefix: Uint8Array;
  readonly count: number;
  readonly isSorted: boolean;
}

/** Up to this many keys are always read one by one. */
const FEW = 16;
/** A page brings about this many keys in the time of one call for a single key. */
const KEYS_PER_CALL = 8;
const ANSWER_BYTES = 8 * 2 ** 20;

/** Reads the keys' folder in pages if they are a good part of it, and otherwise each key by itself. */
export async function openLookup(target: Target, sought: Sought, signal: AbortSignal): Promise<Lookup> {
  const { count } = sought;
  if (count <= FEW || !sought.isSorted) return singleReads(target, signal);
  const { connection, sources } = target;
  const folder = await sources.open({ kind: 'connection', connection, prefix: sought.prefix }, signal);
  try {
    target.noteRead(folder.revision);
  } catch (error) {
    await folder.dispose();
    throw error;
  }
  if (folder.isPartial || folder.count > KEYS_PER_CALL * count) {
    await folder.dispose();
    return singleReads(target, signal);
  }
  const cursor = new Cursor(folder.pages({ signal }));
  return {
    find: (keys) => findInPages(cursor, keys),
    dispose: () => cursor.close().finally(() => folder.dispose()),
  };
}

async function findInPages(cursor: Cursor, keys: readonly Uint8Array[]): Promise<(Entry | null)[]> {
  const found: (Entry | null)[] = [];
  for (let key = keys[0]; key; key = keys[found.length]) {
    if (cursor.mustLoad) {
      if (found.length > 0) break;
      await cursor.load();
    }
    const { entry } = cursor;
    const order = entry ? Buffer.compare(entry.key, key) : 1;
    if (order <= 0) cursor.step();
    if (order >= 0) found.push(order === 0 ? entry : null);
  }
  return found;
}

/** Reads each key by a call of its own, in any order. */
function singleReads(target: Target, signal: AbortSignal): Lookup {
  /** Whether the last answer was cut, so that its keys are known not to be all absent. */
  let wasCut = false;
  return {
    async find(keys) {
      if (keys.length > FEW && !wasCut && (await countIn(target, rangeAround(keys), signal)) === 0)
        return keys.map(() => null);
      const found: (Entry | null)[] = [];
      for (let bytes = 0; found.length < keys.length && bytes < ANSWER_BYTES;) {
        const some = keys.slice(found.length, found.length + (bytes > 1024 * found.length ? FEW : 4 * FEW));
        for (const entry of await readEach(some, (key) => readKey(target, key, 0n, { signal }), 1000)) {
          found.push(entry);
          bytes += entry?.value.length ?? 0;
        }
      }
      wasCut = found.length < keys.length;
      return found;
    },
    dispose: () => undefined,
  };
}

/** One key at a revision, or now for 0, as `readEach` takes it. */
export async function readKey(target: Target, key: Uint8Array, revision: bigint, options: CallOptions) {
  const { kvs, header } = await range(target.client, { key, revision }, { ...VALUE_DEADLINE, ...options });
  target.noteRead(header?.revision ?? 0n);
  return { result: kvs[0] ?? null, bytes: kvs[0]?.value.length ?? 0 };
}

/** Yields items with what their keys hold, a part at a time. */
export async function* withEntries<T>(
  lookup: Lookup,
  items: readonly T[],
  keyOf: (item: T) => Uint8Array,
): AsyncGenerator<(readonly [T, Entry | null])[]> {
  for (let rest = items; rest.length > 0;) {
    const found = await lookup.find(rest.map(keyOf));
    yield rest.slice(0, found.length).map((item, at) => [item, found[at] ?? null] as const);
    rest = rest.slice(found.length);
  }
}
