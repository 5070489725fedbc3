import { computed, type ComputedRef, onScopeDispose, shallowRef, watch } from 'vue';
import { t } from '../i18n/text';
import { useSettings } from '../settings/settings';
import {
  type Column,
  type ColumnsLook,
  MAX_WIDTH,
  MIN_WIDTH,
  type Sort,
  sortedBy,
  wantedColumns,
} from '../ui/list/columns';
import type { MenuItem } from '../ui/overlays/menu';

/** The columns of one list, as the user wants them. */
export interface ListColumns<Id extends string> {
  /** The columns that the user wants to see, in order. */
  readonly wanted: ComputedRef<readonly Column<Id>[]>;
  readonly look: ComputedRef<ColumnsLook>;
  /** The user's order, else the list's own; null when the list has none. */
  readonly sort: ComputedRef<Sort<Id> | null>;
  /** Sorts by a column, or reverses the order when the list has it already. */
  sortBy(id: Id): void;
  /** Px; null gives the column its first width again. */
  resize(id: Id, width: number | null): void;
  /** Shows and hides columns. */
  readonly menu: ComputedRef<readonly MenuItem[]>;
}

const untouched: ColumnsLook = { shown: {}, widths: {}, sort: null };
/** A change is saved once the user pauses: a column that is dragged has many widths. Milliseconds. */
const SETTLED_MS = 300;

/**
 * The columns of the list `name`: which are shown, how wide, and the order. What the user changes is kept with the
 * settings, for every window. `first` is the order until then.
 */
export function useColumns<Id extends string>(
  name: string,
  columns: () => readonly Column<Id>[],
  first: Sort<Id> | null = null,
): ListColumns<Id> {
  const settings = useSettings();
  /** What was changed here, until the settings have it. */
  const changed = shallowRef<ColumnsLook | null>(null);
  const look = computed(() => changed.value ?? settings.state?.columns[name] ?? untouched);

  let saving: ReturnType<typeof setTimeout> | undefined;
  function save(): void {
    saving = undefined;
    void settings.update({ columns: { [name]: look.value } });
  }
  function change(part: Partial<ColumnsLook>): void {
    changed.value = { ...look.value, ...part };
    clearTimeout(saving);
    saving = setTimeout(save, SETTLED_MS);
  }
  watch(
    () => settings.state?.columns[name],
    () => {
      if (saving === undefined) changed.value = null;
    },
  );
  onScopeDispose(() => {
    if (saving === undefined) return;
    clearTimeout(saving);
    save();
  });

  const isOwn = (sort: ColumnsLook['sort']): sort is Sort<Id> =>
    sort !== null && columns().some(({ id, sorts }) => id === sort.by && sorts === true);
  const sort = computed(() => (isOwn(look.value.sort) ? look.value.sort : first));
  const wanted = computed(() => wantedColumns(columns(), look.value));

  const toggle = (id: Id, shown: boolean) => change({ shown: { ...look.value.shown, [id]: shown } });
  const menu = computed((): readonly MenuItem[] => {
    const seen = new Set(wanted.value.map(({ id }) => id));
    const checks = columns().map(({ id, title, names }): MenuItem => ({
      kind: 'check',
      id,
      label: title,
      checked: seen.has(id),
      disabled: names === true,
      run: () => toggle(id, !seen.has(id)),
    }));
    const reset = { id: 'reset', label: t('ui.columns.reset'), run: () => change(untouched) };
    return [...checks, { kind: 'separator' }, { kind: 'item', ...reset }];
  });

  return {
    wanted,
    look,
    sort,
    sortBy: (id) => change({ sort: sortedBy(sort.value, id) }),
    resize(id, width) {
      const others = Object.entries(look.value.widths).filter(([each]) => each !== id);
      const own: [string, number][] =
        width === null ? [] : [[id, Math.round(Math.min(MAX_WIDTH, Math.max(MIN_WIDTH, width)))]];
      change({ widths: Object.fromEntries([...others, ...own]) });
    },
    menu,
  };
}
