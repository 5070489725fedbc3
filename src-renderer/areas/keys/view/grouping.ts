import { fromText, toText } from '@shared/bytes';
import { containsDelimiter, MAX_DELIMITERS } from '@shared/delimiters';
import { ref, type Ref, watch } from 'vue';
import { t } from '../../../i18n/text';
import { preferences } from '../../../settings/preferences';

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

/** An option of the tree that is on or off. */
export interface Switch {
  readonly isOn: Readonly<Ref<boolean>>;
  toggle(): void;
}

/** A switch that is saved in the preferences. */
export function storedSwitch(name: string, atFirst: boolean): Switch {
  const isOn = ref((preferences.get(name) ?? String(atFirst)) === 'true');
  watch(isOn, (now) => preferences.set(name, String(now)));
  return { isOn, toggle: () => (isOn.value = !isOn.value) };
}
