import { bytesEqual, startsWith } from '@shared/bytes';
import { MAX_PATH, type TreeRow } from '@shared/contract/keys';
import type { ListWindow } from '../../../rpc/list';
import { type Entry, MAX_PICKS } from '../view/picks';

/** A row of the tree, of a folder or of a search's hits. */
export type KeyRow = Pick<TreeRow, 'kind' | 'path'>;
export type KeyRows<R extends KeyRow = KeyRow> = Pick<ListWindow<R>, 'length' | 'peek' | 'read'>;

/** A row, and where it was last seen. */
export interface SeenRow {
  readonly row: KeyRow;
  readonly index: number;
}

/** Rows that one call reads, and how many of them it shares with the call before. */
export const PAGE = 400;
const OVERLAP = 50;

/** The row of a very long key has only its beginning, so it stands for the keys that begin that way. */
export function entryOf({ kind, path }: KeyRow): Entry {
  return { path, isFolder: kind !== 'key' || path.length > MAX_PATH };
}

export const isSameRow = (one: KeyRow, other: KeyRow): boolean => bytesEqual(one.path, other.path);

/** The list changed so much between two reads that rows could have been missed. */
export class RowsMoved extends Error {}

/**
 * What the rows from `anchor` to `end` stand for, loaded or not. The anchor is found by its path, because rows may have moved
 * since it was seen. Without it, the range is `end` alone.
 */
export async function entriesBetween(list: KeyRows, anchor: SeenRow, end: SeenRow): Promise<Entry[]> {
  for (const step of anchor.index < end.index ? [-1, 1] : [1, -1]) {
    const rows: KeyRow[] = [];
    for await (const row of rowsFrom(list, end, step)) {
      rows.push(row);
      if (isSameRow(row, anchor.row)) return entriesOf(step > 0 ? rows : rows.reverse());
      if (rows.length > MAX_PICKS.entries) break;
    }
  }
  return [entryOf(end.row)];
}

/** A range that ends inside an open folder takes only the rows up to its end, not the whole folder. */
function entriesOf(rows: readonly KeyRow[]): Entry[] {
  const last = rows.at(-1);
  return rows.flatMap((row) => {
    const isCut = last && row !== last && row.kind !== 'key' && startsWith(last.path, row.path);
    if (!isCut) return [entryOf(row)];
    return row.kind === 'both' ? [{ path: row.path, isFolder: false }] : [];
  });
}

/** The rows from `start` on, upwards or downwards. Each page continues at the last row of the one before, wherever that is now. */
async function* rowsFrom(list: KeyRows, start: SeenRow, step: number): AsyncGenerator<KeyRow> {
  const loaded = [start.row];
  for (let row = list.peek(start.index + step); row; row = list.peek(start.index + step * loaded.length))
    loaded.push(row);
  let last = { row: loaded.at(-1) ?? start.row, index: start.index + step * (loaded.length - 1) };
  yield* loaded;

  for (let isEnd = false; !isEnd;) {
    const { row, index } = last;
    const from = Math.max(0, step > 0 ? index - OVERLAP : index + OVERLAP - PAGE);
    const page = await list.read(from, from + PAGE);
    const at = page.findIndex((each) => isSameRow(each, row));
    if (at < 0) throw new RowsMoved();
    const more = step > 0 ? page.slice(at + 1) : page.slice(0, at).reverse();
    yield* more;
    last = { row: more.at(-1) ?? row, index: from + at + step * more.length };
    isEnd = step > 0 ? page.length < PAGE : from === 0;
  }
}
