import { startsWith } from '@shared/bytes';
import { watch } from 'vue';
import { t } from '../../../i18n/text';
import type { RowSelection } from '../../../ui/list/row-selection';
import { showToast } from '../../../ui/overlays/toast';
import { announceFailure } from '../../../words/announce';
import { formatBytes, formatNumber } from '../../../words/format';
import type { MenuItem } from '../../../ui/overlays/menu';
import { MAX_PICKS, Picks } from '../view/picks';
import type { KeysView } from '../view/view';
import {
  entriesOf,
  entryOf,
  isSameRow,
  type KeyRow,
  type KeyRows,
  PAGE,
  rangeTo,
  type RowRange,
  RowsMoved,
  type SeenRow,
} from './row-range';
import { type SelectionAction, useSelection } from './selection';

export interface PickedRows<R> extends RowSelection {
  readonly menu: () => readonly MenuItem[];
  /** Handles F2 and Delete while this list has a selection; false otherwise. */
  readonly onKeydown: (event: KeyboardEvent) => boolean;
  /** The first picked rows of this list. */
  readonly read: (max: number) => Promise<R[]>;
}

export interface PickedRowsOptions {
  readonly view: Pick<KeysView, 'picks' | 'isPicking'>;
  /** The row with the keyboard focus. */
  readonly active: () => number | null;
  /** The folder whose contents the rows are; all keys when omitted. */
  readonly folder?: Uint8Array;
  /** The search whose hits the rows are. */
  readonly search?: string;
}

/** Where a range begins. Each Shift-click replaces the range, so `before` is the selection without it, and `after` with it. */
interface Anchor extends SeenRow {
  readonly before: Picks;
  readonly after: Picks | null;
  readonly range?: RowRange;
}

const ACTION_OF_KEY: Readonly<Partial<Record<string, SelectionAction>>> = { F2: 'move', Delete: 'remove' };

/** Turns what a user does in a list of keys into the view's selection. The tree and a folder's table share theirs. */
export function usePickedRows<R extends KeyRow>(
  list: KeyRows<R>,
  { view: { picks, isPicking }, active, folder = new Uint8Array(0), search }: PickedRowsOptions,
): PickedRows<R> {
  const selection = useSelection();
  const none = new Picks(search ?? null);
  const own = () => (picks.value?.search === none.search ? picks.value : none);
  let anchor: Anchor | null = null;
  /** Counts the gestures, so that a range that is still being read gives way to the next. */
  let serial = 0;
  /** Where rows were picked, which spares `read` the rest of a long list. */
  let touched: readonly number[] = [];

  function seen(index: number | null): SeenRow | null {
    const row = index === null ? undefined : list.peek(index);
    return index !== null && row ? { row, index } : null;
  }
  /** The active row, which is no longer loaded after the user scrolled far. */
  let focused = seen(active());
  watch(
    () => seen(active()),
    (now) => (focused = now ?? focused),
  );
  const focusedNow = () => seen(active()) ?? (focused?.index === active() ? focused : null);

  function begin(...indexes: number[]): void {
    serial++;
    isPicking.value = false;
    const all = [...(own().isEmpty ? [] : touched), ...indexes];
    touched = all.length > 0 ? [Math.min(...all), Math.max(...all)] : [];
  }
  function keep(next: Picks): void {
    if (next.isTooLarge) refuseAsTooLarge();
    else picks.value = next.isEmpty ? null : next;
  }

  function toggle(index: number): void {
    const [at, first] = [seen(index), own().isEmpty ? focusedNow() : null];
    if (!at) return;
    begin(index, first?.index ?? index);
    const before = first && joins(first.row, at.row) ? none.with([entryOf(first.row)], true) : own();
    const entry = entryOf(at.row);
    keep(before.with([entry], !before.has(entry)));
    // A folder that a range starts at is whole only if the range passes its end.
    anchor = { ...at, before: own().with([entry], false), after: picks.value };
  }

  async function fetched(index: number): Promise<SeenRow | null> {
    const [row] = await list.read(index, index + 1);
    return row ? { row, index } : null;
  }
  async function extend(index: number): Promise<void> {
    const [start, before, loaded] = [focusedNow(), picks.value, seen(index)];
    const isNew = anchor?.after !== before || (before === null && !isPicking.value);
    if (isNew) anchor = start && { ...start, before: own(), after: before };
    begin(index, anchor?.index ?? index);
    if (anchor && Math.abs(index - anchor.index) >= MAX_PICKS.entries) {
      refuseAsTooLarge();
      return;
    }
    const mine = serial;
    const isWanted = () => mine === serial && isPicking.value && picks.value === before;
    isPicking.value = true;
    try {
      const end = loaded ?? (await fetched(index));
      if (!end) return;
      const from: Anchor = anchor ?? { ...end, before: own(), after: before };
      const range = await rangeTo(list, from, end, from.range);
      if (!isWanted()) return;
      keep(from.before.with(entriesOf(range), true));
      // If the anchor is gone, the clicked row takes its place.
      anchor = { ...from, ...(range.step === 0 && end), after: picks.value, range };
    } catch (error) {
      if (error instanceof RowsMoved) showToast({ tone: 'warn', title: t('selection.moved') });
      else if (mine === serial) announceFailure(error);
    } finally {
      if (mine === serial) isPicking.value = false;
    }
  }

  function selectAll(): void {
    begin(0, list.length.value);
    const all = none.with([{ path: folder, isFolder: true }], true);
    // A folder's own key is not among its rows.
    keep(folder.length === 0 ? all : all.with([{ path: folder, isFolder: false }], false));
  }

  async function read(max: number): Promise<R[]> {
    const [now, [first = 0, last = list.length.value]] = [own(), touched];
    const rows: R[] = [];
    for (let from = Math.max(0, first - PAGE); from <= last + PAGE && rows.length < max; from += PAGE)
      rows.push(...(await list.read(from, from + PAGE)).filter((row) => now.has(entryOf(row))));
    return rows.slice(0, max);
  }

  return {
    isEmpty: () => own().isEmpty,
    has(index) {
      const row = list.peek(index);
      return row !== undefined && !own().isEmpty && own().has(entryOf(row));
    },
    toggle,
    extend: (index) => void extend(index),
    selectAll,
    clear() {
      begin();
      if (!own().isEmpty) picks.value = null;
    },
    menu: () => selection?.menu() ?? [],
    onKeydown(event) {
      const id = ACTION_OF_KEY[event.key];
      if (!id || (own().isEmpty && !isPicking.value)) return false;
      event.preventDefault();
      selection?.run(id);
      return true;
    },
    read,
  };
}

/**
 * Whether the active row becomes part of the selection that a Ctrl-click starts. A folder is mostly clicked to open it, so it only
 * joins another folder.
 */
function joins(active: KeyRow, clicked: KeyRow): boolean {
  if (isSameRow(active, clicked)) return false;
  return active.kind === 'key' || (clicked.kind !== 'key' && !startsWith(clicked.path, active.path));
}

function refuseAsTooLarge(): void {
  const limits = { n: formatNumber(MAX_PICKS.entries), size: formatBytes(MAX_PICKS.bytes) };
  showToast({ tone: 'warn', title: t('selection.tooLarge'), text: t('selection.tooLargeText', limits) });
}
