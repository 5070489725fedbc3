import type { Component } from 'vue';

/** The entries that name the same submenu are shown in it. It stands where the first of them would. */
export interface Submenu {
  readonly label: string;
  readonly icon?: Component | undefined;
}

/** An entry of a menu, as data: the owner of the actions builds the list, `UiMenu` shows it. */
export type MenuItem =
  | {
      readonly kind: 'item';
      readonly id: string;
      readonly label: string;
      readonly icon?: Component | undefined;
      /** As users read it, such as "Ctrl+J". */
      readonly shortcut?: string | undefined;
      readonly danger?: boolean | undefined;
      readonly disabled?: boolean | undefined;
      /** A second line: what it does, or why it is disabled. */
      readonly hint?: string | undefined;
      readonly submenu?: Submenu | undefined;
      readonly run: () => void;
    }
  | {
      readonly kind: 'check';
      readonly id: string;
      readonly label: string;
      readonly checked: boolean;
      /** A mark before its name, as a CSS colour: never without the name. */
      readonly colour?: string | undefined;
      readonly disabled?: boolean | undefined;
      /** A second line: what it does. */
      readonly hint?: string | undefined;
      /** A second line that is cut where there is no room: where it leads. */
      readonly endpoint?: string | undefined;
      readonly submenu?: Submenu | undefined;
      readonly run: () => void;
    }
  | { readonly kind: 'separator' };

/**
 * The entries of an open menu after a change. Each keeps its place, so that "Start" does not become "Kill" under the pointer:
 * those that are gone are disabled, and new ones come last.
 */
export function inPlace(before: readonly MenuItem[], now: readonly MenuItem[]): readonly MenuItem[] {
  if (before.length === 0) return now;
  const unplaced = new Map(
    now.flatMap((item) => (item.kind === 'separator' ? [] : [[item.id, item] as const])),
  );
  const placed = before.map((item) => {
    if (item.kind === 'separator') return item;
    const current = unplaced.get(item.id);
    unplaced.delete(item.id);
    return current ?? { ...item, disabled: true };
  });
  return [...placed, ...unplaced.values()];
}

type Row =
  MenuItem | (Submenu & { readonly kind: 'submenu'; readonly id: string; readonly items: MenuItem[] });

/** The rows of a menu: its own entries, and one for each submenu. */
export function rowsOf(items: readonly MenuItem[]): readonly Row[] {
  const rows: Row[] = [];
  for (const item of items) {
    if (item.kind === 'separator' || !item.submenu) {
      rows.push(item);
      continue;
    }
    const { submenu, ...entry } = item;
    const row = rows.find((each) => each.kind === 'submenu' && each.label === submenu.label);
    if (row?.kind === 'submenu') row.items.push(entry);
    else rows.push({ ...submenu, kind: 'submenu', id: `submenu ${submenu.label}`, items: [entry] });
  }
  return rows;
}
