import { toText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { type KeyPreview, type SortColumn, valueColumns } from '@shared/contract/contents';
import type { FolderQuery, TreeRow } from '@shared/contract/keys';
import type { ValuePreview } from '@shared/contract/values';
import { leaseText } from '@shared/lease-id';
import { computed } from 'vue';
import { t } from '../../../i18n/text';
import type { CopiedCell } from '../../../lists/copies';
import { engine } from '../../../rpc/engine';
import { useList } from '../../../rpc/list';
import { useLiveOf } from '../../../rpc/live';
import type { Sort } from '../../../ui/list/columns';
import { formatBytes, formatNumber } from '../../../words/format';
import type { ValuePreviews } from '../preview/value-previews';
import { previewText } from '../preview/previews';
import { labelOf } from '../view/paths';

/** A folder's row, and what is known of its key: undefined while it is read, null when there is none. */
export interface FolderEntry {
  readonly row: TreeRow;
  readonly keyPreview: KeyPreview | null | undefined;
}

/** What is directly in a folder of an open tree, in the wanted order. Reversing the order reads nothing again. */
export function useFolderRows(
  connection: ConnectionRef,
  query: FolderQuery,
  sort: () => Sort<string> | null,
  valuePreviews: ValuePreviews,
) {
  const byName = useList(engine.keys.tree.folder, () => query);
  const sorted = useList(engine.keys.sorted, () => {
    const by = sortColumnOf(sort()?.by ?? 'name');
    return by && { ...query, connection, by };
  });
  const sorting = useLiveOf(
    () => sorted.view.value,
    (view, signal) => engine.keys.sorted.sorting({ view }, { signal }),
  );
  const list = () => (sorted.view.value === null ? byName : sorted);
  const length = computed(() => list().length.value);
  const place = (index: number) => (sort()?.descending ? length.value - 1 - index : index);

  /** The rows without their previews, which cost the cluster nothing. */
  const names = {
    length,
    peek: (index: number) => list().peek(place(index)),
    async read(from: number, to: number): Promise<readonly TreeRow[]> {
      const end = Math.min(to, length.value);
      if (end <= from) return [];
      const [one, other] = [place(from), place(end - 1)];
      const rows = await list().read(Math.min(one, other), Math.max(one, other) + 1);
      return one > other ? [...rows].reverse() : rows;
    },
  };
  async function withPreviews(rows: readonly TreeRow[]): Promise<readonly FolderEntry[]> {
    const found = await valuePreviews.read(rows);
    return rows.map((row, at) => ({ row, keyPreview: found[at] }));
  }

  return {
    length,
    names,
    withPreviews,
    dropped: byName.dropped,
    /** null while the rows are in the order of their names. */
    sorting: sorting.state,
    row(index: number): FolderEntry | undefined {
      const row = list().row(place(index));
      return row && { row, keyPreview: valuePreviews.of(row) };
    },
    peek(index: number): FolderEntry | undefined {
      const row = names.peek(index);
      return row && { row, keyPreview: valuePreviews.known.value.get(toText(row.path)) };
    },
    read: async (from: number, to: number) => withPreviews(await names.read(from, to)),
  };
}

function sortColumnOf(id: string): SortColumn | null {
  return id.startsWith('.') ? { field: id } : (valueColumns.find((column) => column === id) ?? null);
}

const EMPTY: CopiedCell = { text: '', value: null };

/** A cell, as text and as it is copied. */
export function folderCell({ row, keyPreview }: FolderEntry, column: string): CopiedCell {
  if (column === 'name') {
    const path = toText(row.path);
    return { text: labelOf(row), value: row.size === undefined ? path : `${path}…` };
  }
  if (row.kind === 'folder' && (column === 'value' || column === 'kind'))
    return { text: t('keys.folder.holds', { n: formatNumber(row.count) }, row.count), value: null };
  if (!keyPreview) return keyPreview === null ? EMPTY : { text: '…', value: null };
  if (column === 'size') return { text: formatBytes(keyPreview.size), value: keyPreview.size };
  if (column === 'revision')
    return { text: formatNumber(keyPreview.modRevision), value: keyPreview.modRevision };
  if (column === 'lease') return keyPreview.lease === null ? EMPTY : { text: leaseText(keyPreview.lease) };
  const text = keyPreview.fields[column] ?? textsOf(keyPreview.preview)[column];
  return text === undefined ? EMPTY : { text };
}

/** The cells that a preview fills, by their columns. */
function textsOf(preview: ValuePreview): Readonly<Record<string, string>> {
  const [value, { fact }] = [previewText(preview), preview];
  if (fact?.is !== 'object') return { value, kind: value };
  const { namespace, name, uid } = fact;
  return { value, kind: t('contents.table.kind', { ...fact }), namespace, object: name, uid };
}
