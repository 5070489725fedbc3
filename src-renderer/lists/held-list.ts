import { computed, ref } from 'vue';
import type { ListWindow } from '../rpc/list';
import { type CopiedCell, exactOf } from './copies';
import type { ListColumns } from './columns';
import { sortedRows } from './sorted';

/** A list for `ListView` whose rows are all in the window, sorted by the chosen column. */
export function useHeldList<R, Id extends string>(
  rows: () => readonly R[],
  { sort }: Pick<ListColumns<Id>, 'sort'>,
  cellOf: (row: R, column: Id) => CopiedCell,
): Pick<ListWindow<R>, 'length' | 'dropped' | 'row' | 'peek' | 'read'> {
  const sorted = computed(() =>
    sortedRows(rows(), sort.value, (row, column) => exactOf(cellOf(row, column))),
  );
  const row = (index: number) => sorted.value[index];
  return {
    length: computed(() => sorted.value.length),
    dropped: ref(0),
    row,
    peek: row,
    read: (from, to) => Promise.resolve(sorted.value.slice(from, to)),
  };
}
