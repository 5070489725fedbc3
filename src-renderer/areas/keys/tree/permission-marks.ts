import { prefixEnd } from '@shared/bytes';
import type { PermissionMark } from '@shared/contract/access';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { KeyRange, TreeRow } from '@shared/contract/keys';
import { covers } from '@shared/key-ranges';
import { computed, inject, type InjectionKey, provide } from 'vue';
import { formatList } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import { useLiveOf } from '../../../rpc/live';
import { preferences } from '../../../settings/preferences';
import type { MenuItem } from '../../../ui/overlays/menu';
import { formatNumber } from '../../../words/format';
import { folderOf } from './tree-row';

/** What a row shows of the permissions that begin at it. */
export interface RowPermissions {
  /** One role's name, or how many roles there are. */
  readonly label: string;
  /** Each role with what it may do. */
  readonly text: string;
}

const STORED = 'quorate.keys.permissions';
const isShown = computed(() => preferences.get(STORED) !== 'hidden');

/** The entry of a menu that shows and hides the permissions. Reactive. */
export function permissionsMenuItem(): MenuItem {
  return {
    kind: 'check',
    id: 'permissions',
    label: t('access.marks.show'),
    checked: isShown.value,
    run: () => preferences.set(STORED, isShown.value ? 'hidden' : null),
  };
}

/**
 * The permissions that cover all of a row, but not all of the folder around it. So a prefix marks its folder, and a range marks the
 * topmost rows inside it.
 */
export function marksAt(
  marks: readonly PermissionMark[],
  row: TreeRow,
  delimiters: readonly Uint8Array[],
): readonly PermissionMark[] {
  const around = folderOf(row, delimiters);
  const parent = around && under(around);
  const key = { key: row.path, rangeEnd: new Uint8Array() };
  const own = { key: [key], folder: [under(row.path)], both: [key, under(row.path)] }[row.kind];
  return marks.filter(
    (mark) => own.some((range) => covers(mark, range)) && !(parent && covers(mark, parent)),
  );
}

function under(prefix: Uint8Array): KeyRange {
  return { key: prefix, rangeEnd: prefixEnd(prefix) };
}

/** Permissions that a hint names, at most. */
const NAMED = 10;

function inWords(marks: readonly PermissionMark[]): RowPermissions | null {
  const roles = new Set(marks.map(({ role }) => role));
  const [first] = roles;
  if (first === undefined) return null;
  const named = marks.slice(0, NAMED).map(({ role, access }) => t(`access.marks.role.${access}`, { role }));
  const more =
    marks.length > NAMED ? [t('actions.permitted.more', { n: formatNumber(marks.length - NAMED) })] : [];
  return {
    label: roles.size === 1 ? first : t('access.marks.roles', { n: formatNumber(roles.size) }),
    text: t('access.marks.text', { roles: formatList([...named, ...more]) }),
  };
}

type PermissionsOf = (row: TreeRow | undefined) => RowPermissions | null;
const permissionsKey: InjectionKey<PermissionsOf> = Symbol('permissions');

/** Gives the tree below this component the permissions of its rows. etcd is not asked while the user hides them. */
export function providePermissions(connection: ConnectionRef, delimiters: () => readonly Uint8Array[]): void {
  const { state } = useLiveOf(
    () => isShown.value || null,
    (_, signal) => engine.access.marks({ connection }, { signal }),
  );
  // A row is compared with every permission, so the result is kept while the user scrolls.
  const known = computed(() => ({
    marks: state.value ?? [],
    rows: new WeakMap<TreeRow, RowPermissions | null>(),
  }));
  provide(permissionsKey, (row) => {
    const { marks, rows } = known.value;
    if (!row || marks.length === 0) return null;
    if (!rows.has(row)) rows.set(row, inWords(marksAt(marks, row, delimiters())));
    return rows.get(row) ?? null;
  });
}

export function usePermissions(): PermissionsOf {
  return inject(permissionsKey, () => null);
}
