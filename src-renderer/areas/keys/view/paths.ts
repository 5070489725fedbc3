import { toText } from '@shared/bytes';
import { MAX_PATH, type TreeRow } from '@shared/contract/keys';
import { endingOf } from '@shared/delimiters';
import { t } from '../../../i18n/text';
import { formatBytes } from '../../../words/format';

/**
 * Why a path cannot be opened; null when it can. A row holds only the start of a very long key, and that would be a
 * different key.
 */
export function tooLong(path: Uint8Array): { readonly title: string; readonly text: string } | null {
  if (path.length <= MAX_PATH) return null;
  const title = t('failures.KEY_TOO_LONG.what', { limitKib: MAX_PATH / 1024 });
  return { title, text: t('failures.KEY_TOO_LONG.next') };
}

/** Bytes of a label that are drawn. */
const MAX_LENGTH = 300;

/** The label of a row. Cuts a long one, and adds the key's length when it is too long to open. */
export function labelOf({ label, size }: TreeRow): string {
  if (size === undefined && label.length <= MAX_LENGTH) return toText(label);
  const start = `${toText(label.slice(0, MAX_LENGTH))}…`;
  return size === undefined ? start : `${start} (${formatBytes(size)})`;
}

/** Whether a path ends with a delimiter, which makes it a folder's path. */
function isFolderPath(path: Uint8Array, delimiters: readonly Uint8Array[]): boolean {
  return endingOf(path, delimiters) !== undefined;
}

/** The kind of an open key, for its actions. A key that ends with a delimiter is also a folder. */
export function kindOfKey(path: Uint8Array, delimiters: readonly Uint8Array[]): TreeRow['kind'] {
  return isFolderPath(path, delimiters) ? 'both' : 'key';
}

/**
 * The prefix that a key shares with its siblings: everything up to and including its last delimiter; empty at
 * the top.
 */
export function prefixOf(path: Uint8Array, delimiters: readonly Uint8Array[]): Uint8Array {
  for (let end = path.length; end > 0; end--) {
    if (isFolderPath(path.subarray(0, end), delimiters)) return path.slice(0, end);
  }
  return path.slice(0, 0);
}
