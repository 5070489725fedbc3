import { fromText, toText } from '@shared/bytes';
import { containsDelimiter, MAX_DELIMITERS } from '@shared/delimiters';
import { t } from '../i18n/text';
import { preferences } from '../settings/preferences';

const STORED = 'quorate.keys.delimiter';

/** Where the folders of a connection end, as text. `id` is its reference as JSON. */
export function savedDelimiters(id: string): string {
  const text = preferences.get(`${STORED} ${id}`);
  return text === null || delimitersProblem(text) !== null ? '/' : text;
}

export function saveDelimiters(id: string, text: string): void {
  preferences.set(`${STORED} ${id}`, text);
}

/** The delimiters in a text, which has blanks between them. */
export function signsOf(text: string): string[] {
  return [...new Set(text.split(' '))].filter((sign) => sign !== '');
}

/** The same as bytes. */
export function delimitersOf(text: string): Uint8Array[] {
  return signsOf(text)
    .map((sign) => fromText(sign))
    .flatMap((read) => (read.ok ? [read.bytes] : []));
}

/** Why a tree cannot have these delimiters; null when it can. */
export function delimitersProblem(text: string): string | null {
  const read = fromText(text);
  if (!read.ok) return t('keys.create.escape', { found: read.found, position: read.at + 1 });
  const all = delimitersOf(text);
  if (all.length > MAX_DELIMITERS) return t('keys.delimiter.tooMany', { max: MAX_DELIMITERS });
  for (const long of all) {
    const short = all.find((other) => containsDelimiter(long, other));
    if (short) return t('keys.delimiter.contains', { long: toText(long), short: toText(short) });
  }
  return null;
}
