import { toText } from '@shared/bytes';
import type { TreeRow } from '@shared/contract/keys';
import { endingOf } from '@shared/delimiters';

/** The folder that contains a row; null at the top. `delimiters` are those of the tree. */
export function folderOf(row: TreeRow, delimiters: readonly Uint8Array[]): Uint8Array | null {
  if (row.depth === 0) return null;
  const end =
    row.path.length -
    row.label.length -
    (row.kind === 'key' ? 0 : (endingOf(row.path, delimiters)?.length ?? 0));
  return row.path.slice(0, end);
}

/** The delimiter behind a folder's label, where the label is empty or could have one of several; else ''. */
export function shownEnding({ kind, label, path }: TreeRow, delimiters: readonly Uint8Array[]): string {
  const isNeeded = kind !== 'key' && (label.length === 0 || delimiters.length > 1);
  const ending = isNeeded && endingOf(path, delimiters);
  return ending ? toText(ending) : '';
}

/** Whether a row's label starts with the typed text, ignoring case. */
export function startsWith(row: TreeRow, typed: string): boolean {
  return toText(row.label).toLowerCase().startsWith(typed.toLowerCase());
}
