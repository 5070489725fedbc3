/**
 * A selection that a list's owner keeps, by what the rows are and not by their numbers. The list calls it before the active row
 * moves.
 */
export interface RowSelection {
  /** While it is empty, the active row counts as selected. */
  readonly isEmpty: () => boolean;
  readonly has: (index: number) => boolean;
  /** Ctrl-click, or Ctrl+Space. */
  readonly toggle: (index: number) => void;
  /** Shift-click, or Shift with a key that moves. */
  readonly extend: (index: number) => void;
  readonly selectAll: () => void;
  readonly clear: () => void;
}

type Modifiers = Pick<MouseEvent, 'ctrlKey' | 'metaKey' | 'shiftKey'>;

/** Ctrl, or Command on a Mac. */
export const hasMod = ({ ctrlKey, metaKey }: Modifiers): boolean => ctrlKey || metaKey;

/** Whether a click changes the selection, and so opens nothing. */
export const isSelecting = (click: Modifiers): boolean => hasMod(click) || click.shiftKey;

/** Tells the selection of a click on a row. A click on a part with `data-disclosure`, which expands the row, leaves it alone. */
export function selectByClick(selection: RowSelection, index: number, event: MouseEvent): void {
  if (event.target instanceof Element && event.target.closest('[data-disclosure]')) return;
  if (event.shiftKey) selection.extend(index);
  else if (hasMod(event)) selection.toggle(index);
  else selection.clear();
}

/** Handles Ctrl+A, Ctrl+Space and Escape; false for any other key. */
export function selectByKey(selection: RowSelection, active: number | null, event: KeyboardEvent): boolean {
  const isCommand = hasMod(event) && !event.shiftKey && !event.altKey;
  if (isCommand && event.key.toLowerCase() === 'a') selection.selectAll();
  else if (isCommand && event.key === ' ' && active !== null) selection.toggle(active);
  else if (event.key === 'Escape' && !selection.isEmpty()) selection.clear();
  else return false;
  return true;
}

/** Tells the selection of a key that moves to a row. With Ctrl, only the focus moves. */
export function selectByMove(selection: RowSelection, index: number, event: KeyboardEvent): void {
  if (event.shiftKey) selection.extend(index);
  else if (!hasMod(event)) selection.clear();
}
