import { bytesEqual } from '@shared/bytes';
import type { Entry } from '../../base/bytes/entry';
import { EventLoopYielder } from '../../base/scheduling/slices';
import { holds, type Previous, type Row } from '../rows/row';
import type { Rows } from '../rows/rows';
import { type Lookup, openLookup, withEntries } from './lookup';
import type { Target } from './target';

/** A stored row, and what its keys hold now. */
export interface Present {
  readonly index: number;
  readonly row: Row;
  readonly now: Entry | null;
  readonly fromNow: Entry | null;
}

/** The rows that are in memory at once. */
const PART = { rows: 1000, bytes: 4 * 2 ** 20 };

/** Reads the keys of some rows, a part at a time. `indexes` ascend. */
export async function* readPresent(
  target: Target,
  rows: Rows,
  indexes: Uint32Array,
  signal: AbortSignal,
): AsyncGenerator<Present[]> {
  const open = ({ prefix, isSorted, count }: Rows['keys']) =>
    openLookup(target, { prefix, isSorted, count: Math.min(count, indexes.length) }, signal);
  const keys = await open(rows.keys);
  let fromKeys: Lookup | undefined;
  try {
    fromKeys = await open(rows.fromKeys);
    const yielder = new EventLoopYielder();
    for (const part of partsOf(rows, indexes)) {
      for await (const found of withEntries(keys, part, ({ row }) => row.key)) {
        const moved = found.flatMap(([{ index, row }]) => (row.from ? { index, key: row.from.key } : []));
        const left = new Map<number, Entry | null>();
        for await (const some of withEntries(fromKeys, moved, ({ key }) => key))
          for (const [{ index }, entry] of some) left.set(index, entry);
        yield found.map(([{ index, row }, now]) => ({ index, row, now, fromNow: left.get(index) ?? null }));
      }
      if (yielder.isDue) await yielder.yieldNow(signal);
    }
  } finally {
    await keys.dispose();
    await fromKeys?.dispose();
  }
}

function* partsOf(rows: Rows, indexes: Uint32Array) {
  let [part, bytes]: [{ index: number; row: Row }[], number] = [[], 0];
  for (const index of indexes) {
    part.push({ index, row: rows.at(index) });
    bytes += rows.bytesAt(index);
    if (part.length < PART.rows && bytes < PART.bytes) continue;
    yield part;
    [part, bytes] = [[], 0];
  }
  if (part.length > 0) yield part;
}

/** Whether a key is as it was read. The value counts, too, because after a restore one mod revision can stand for another value. */
export function isUntouched(now: Entry | null, before: Previous | null): boolean {
  if (!now || !before) return now === before;
  if (now.modRevision !== before.modRevision || now.value.length !== before.size) return false;
  return before.value === null || bytesEqual(now.value, before.value);
}

/** Whether a row has been written. The key that a value has left may already hold the next one. */
export function isDone({ row, now, fromNow }: Present): boolean {
  return holds(now, row.after) && !(row.from && isUntouched(fromNow, row.from.before));
}
