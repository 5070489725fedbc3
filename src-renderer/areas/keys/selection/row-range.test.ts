import { toText } from '@shared/bytes';
import { describe, expect, it } from 'vitest';
import { computed } from 'vue';
import { entriesOf, type KeyRow, type KeyRows, rangeTo, RowsMoved, type SeenRow } from './row-range';

const rowOf = (name: string, kind: KeyRow['kind'] = name.endsWith('/') ? 'folder' : 'key'): KeyRow => ({
  kind,
  path: new TextEncoder().encode(name),
});
const numbered = (length: number, prefix = 'k') => Array.from({ length }, (_, at) => rowOf(`${prefix}${at}`));
const namesOf = (rows: readonly Pick<KeyRow, 'path'>[]) => rows.map(({ path }) => toText(path));
const seen = (name: string, index: number) => ({ row: rowOf(name), index });

/** A list of which nothing is loaded. `afterRead` may change its rows. */
function listOf(rows: KeyRow[], afterRead: () => unknown = () => undefined): KeyRows {
  return {
    length: computed(() => rows.length),
    peek: () => undefined,
    read(from, to) {
      const page = rows.slice(from, to);
      afterRead();
      return Promise.resolve(page);
    },
  };
}

async function entriesBetween(list: KeyRows, anchor: SeenRow, end: SeenRow) {
  const range = await rangeTo(list, anchor, end);
  return range.step < 0 ? entriesOf(range).reverse() : entriesOf(range);
}

describe('a range of rows', () => {
  it.each([
    [3, 1999],
    [1999, 0],
  ])('from row %i to row %i has each row once, while rows are added above it', async (from, to) => {
    const rows = numbered(2000);
    const wanted = namesOf(rows.slice(Math.min(from, to), Math.max(from, to) + 1));
    const list = listOf(rows, () => rows.unshift(...numbered(20, `new${rows.length}-`)));
    expect(namesOf(await entriesBetween(list, seen(`k${from}`, from), seen(`k${to}`, to)))).toEqual(wanted);
  });

  it('begins at its anchor, wherever that has moved', async () => {
    const found = await entriesBetween(listOf(numbered(10)), seen('k7', 1), seen('k5', 5));
    expect(namesOf(found)).toEqual(['k5', 'k6', 'k7']);
  });

  it('is the clicked row alone when its anchor is gone', async () => {
    expect(namesOf(await entriesBetween(listOf(numbered(10)), seen('gone', 1), seen('k5', 5)))).toEqual([
      'k5',
    ]);
  });

  it('grows, shrinks and turns without reading its rows again', async () => {
    let reads = 0;
    const list = listOf(numbered(2000), () => reads++);
    let range = await rangeTo(list, seen('k5', 5), seen('k1990', 1990));
    reads = 0;
    const lengths = [];
    for (const end of [1992, 7, 2]) {
      range = await rangeTo(list, seen('k5', 5), seen(`k${end}`, end), range);
      lengths.push(range.rows.length);
    }
    expect(lengths).toEqual([1988, 3, 4]);
    expect(namesOf(range.rows)).toEqual(['k5', 'k4', 'k3', 'k2']);
    expect(reads).toBe(2);
  });

  it('is refused when the list moves too far between two reads', async () => {
    const rows = numbered(2000);
    const list = listOf(rows, () => rows.splice(0, 300));
    await expect(entriesBetween(list, seen('k1999', 1999), seen('k0', 0))).rejects.toThrow(RowsMoved);
  });

  it('takes a folder whole only if it does not end inside it', async () => {
    const rows = [
      rowOf('a/'),
      rowOf('a/1'),
      rowOf('b/', 'both'),
      rowOf('b/c/'),
      rowOf('b/c/1'),
      rowOf('b/c/2'),
    ];
    const found = await entriesBetween(listOf(rows), seen('a/', 0), seen('b/c/1', 4));
    expect(namesOf(found.filter(({ isFolder }) => isFolder))).toEqual(['a/']);
    expect(namesOf(found.filter(({ isFolder }) => !isFolder))).toEqual(['a/1', 'b/', 'b/c/1']);
  });
});
