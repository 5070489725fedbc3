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

/** Rows from an anchor to the end of a range, in that order. `step` is 1 if they go down the list, and -1 if up. */
export interface RowRange {
  readonly rows: readonly KeyRow[];
  readonly step: number;
}

/**
 * The rows from `anchor` to `end`, loaded or not. The anchor is found by its path, because rows may have moved since it was seen.
 * Without it, the range is `end` alone. What the `previous` range from this anchor has is not read again.
 */
export async function rangeTo(
  list: KeyRows,
  anchor: SeenRow,
  end: SeenRow,
  previous?: RowRange,
): Promise<RowRange> {
  const at = previous?.rows.findIndex((row) => isSameRow(row, end.row)) ?? -1;
  if (previous && at >= 0) return { ...previous, rows: previous.rows.slice(0, at + 1) };
  for (const step of anchor.index < end.index ? [1, -1] : [-1, 1]) {
    const known = previous?.step === step ? previous.rows : [];
    const last = known.at(-1);
    const found: KeyRow[] = [];
    for await (const row of rowsFrom(list, end, -step)) {
      if (last && isSameRow(row, last)) return { rows: [...known, ...found.reverse()], step };
      found.push(row);
      if (isSameRow(row, anchor.row)) return { rows: found.reverse(), step };
      if (found.length > MAX_PICKS.entries) break;
    }
  }
  return { rows: [end.row], step: 0 };
}

/** What a range stands for. If it ends inside an open folder, it takes only the rows up to its end, not the whole folder. */
export function entriesOf({ rows, step }: RowRange): Entry[] {
  const lowest = rows.at(step > 0 ? -1 : 0);
  return rows.flatMap((row) => {
    const isCut = lowest && row !== lowest && row.kind !== 'key' && startsWith(lowest.path, row.path);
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
