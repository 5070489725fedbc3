import { literalSource } from '@shared/literal-source';
import { toText } from '@shared/bytes';
import type { TreeRow } from '@shared/contract/keys';
import { endingOf } from '@shared/delimiters';

/** A part of a label; `hit` marks a search match. */
export interface LabelPart {
  readonly text: string;
  readonly hit: boolean;
}

/** A longer search is not marked: it does not fit into a row, and can be too long for a regular expression. Characters. */
const LONGEST_MARKED = 1000;

/** The label split at every match of the search, which ignores case or not, like the engine's. */
export function labelParts(label: string, search: string, ignoreCase = false): readonly LabelPart[] {
  if (search === '' || search.length > LONGEST_MARKED) return [{ text: label, hit: false }];
  const literal = literalSource(search);
  return label
    .split(new RegExp(`(${literal})`, ignoreCase ? 'iu' : 'u'))
    .map((text, index) => ({ text, hit: index % 2 === 1 }))
    .filter(({ text }) => text !== '');
}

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
