import { fromText, toText } from '@shared/bytes';
import { endingOf } from '@shared/delimiters';
import { t } from '../../../i18n/text';
import { tooLong } from '../view/paths';

/** What is moved or copied. */
export type Moved = 'key' | 'folder' | 'selection';

/**
 * The path that replaces `from`, or the sentence that says why the text is none. A folder stays a folder: it gets its delimiter
 * back if that was left out. Only a key needs a name; a folder's keys can go to the top.
 */
export function readDestination(
  text: string,
  { of, from, delimiters }: { of: Moved; from: Uint8Array; delimiters: readonly Uint8Array[] },
): Uint8Array | string {
  const parsed = fromText(text);
  if (!parsed.ok) return t('keys.create.escape', { found: parsed.found, position: parsed.at + 1 });
  const { bytes } = parsed;
  if (bytes.length === 0) return of === 'key' ? t('keys.create.keyEmpty') : bytes;
  const ending = of === 'key' || endingOf(bytes, delimiters) ? undefined : endingOf(from, delimiters);
  return tooLong(bytes)?.title ?? (ending ? new Uint8Array([...bytes, ...ending]) : bytes);
}

/** Shows how the names of keys change; '' when they do not. */
export function exampleOf(from: Uint8Array, to: Uint8Array | string): string {
  if (typeof to === 'string' || toText(to) === toText(from)) return '';
  return t('selection.move.example', { from: toText(from), to: toText(to) });
}
