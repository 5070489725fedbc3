import { toText } from '@shared/bytes';
import { MAX_PATH, type TreeRow } from '@shared/contract/keys';
import { endingOf } from '@shared/delimiters';
import { t } from '../../../i18n/text';
import { formatBytes } from '../../../words/format';

/** Why a path cannot be opened; null when it can. Of a longer one a row has only the beginning, which is another key. */
export function tooLong(path: Uint8Array): { readonly title: string; readonly text: string } | null {
  if (path.length <= MAX_PATH) return null;
  const title = t('failures.KEY_TOO_LONG.what', { limitKib: MAX_PATH / 1024 });
  return { title, text: t('failures.KEY_TOO_LONG.next') };
}

/** Bytes of a label that are drawn. */
const LONGEST = 300;

/** The label of a row; of a long one its beginning, and how long the key is if it is too long to be opened. */
export function labelOf({ label, size }: TreeRow): string {
  if (size === undefined && label.length <= LONGEST) return toText(label);
  const start = `${toText(label.slice(0, LONGEST))}…`;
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
