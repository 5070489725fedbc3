import { toText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { jsonFields } from '@shared/contract/contents';
import { columnsLook } from '@shared/contract/settings';
import * as v from 'valibot';
import { computed, shallowRef, watch } from 'vue';
import { nameOf } from '../../../connection/choice';
import { t, type TextsIn } from '../../../i18n/text';
import { type ListColumns, useColumns } from '../../../lists/columns';
import { preferences } from '../../../settings/preferences';
import { type Column, sortedBy } from '../../../ui/list/columns';

const storedLook = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({ fields: jsonFields, sort: columnsLook.entries.sort }),
);

/**
 * The fields and the order of one folder's table, kept as a preference. An order does not carry over to
 * other folders, because sorting reads all of their values.
 */
export function useFolderLook(connection: ConnectionRef, path: Uint8Array) {
  const name = `quorate.keys.folder ${nameOf(connection)} ${toText(path)}`;
  const stored = v.safeParse(storedLook, preferences.get(name));
  const fields = shallowRef<readonly string[]>(stored.success ? stored.output.fields : []);
  const sort = shallowRef(stored.success ? stored.output.sort : null);
  watch([fields, sort], () => {
    if (sort.value?.by.startsWith('.') && !fields.value.includes(sort.value.by)) sort.value = null;
    const isPlain = fields.value.length === 0 && sort.value === null;
    preferences.set(name, isPlain ? null : JSON.stringify({ fields: fields.value, sort: sort.value }));
  });
  return { fields, sort };
}

/** The columns of a folder. A field's ID is its path. For Kubernetes objects, what they are takes the place of the value. */
export function useFolderColumns(
  { fields, sort }: ReturnType<typeof useFolderLook>,
  hasObjects: () => boolean,
  hasLeases: () => boolean,
): ListColumns<string> {
  const columns = useColumns('folder', () => [
    column('name', { width: 110, grows: 3, names: true }),
    ...fields.value.map((id) => ({ id, title: id, width: 110, grows: 2, sorts: true })),
    column('value', { width: 120, grows: 5, extra: hasObjects() }),
    ...(hasObjects() ? objectColumns() : []),
    column('size', { width: 56, figures: true }),
    column('revision', { width: 72, figures: true }),
    // The time left stands before the ID.
    column('lease', { width: 116, ...(hasLeases() && { grows: 6 }) }),
  ]);
  return {
    ...columns,
    sort: computed(() => sort.value),
    sortBy: (id) => (sort.value = sortedBy(sort.value, id)),
  };
}

function objectColumns(): readonly Column<string>[] {
  return [
    column('kind', { width: 80, grows: 2 }),
    column('namespace', { width: 84, grows: 1 }),
    column('object', { width: 84, grows: 2 }),
    column('uid', { width: 64, grows: 1 }),
  ];
}

function column(
  id: TextsIn<'keys.folder.column'>,
  look: Omit<Column<string>, 'id' | 'title'>,
): Column<string> {
  return { id, title: t(`keys.folder.column.${id}`), sorts: true, ...look };
}
