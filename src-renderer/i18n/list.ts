import { locale } from './language';
import { t } from './text';

/** Made once, and only when needed: the first one takes half as long as Node's start, which a command would feel. */
let lists: Intl.ListFormat | undefined;

/** Several names as a list, as the language writes it: `a, b`. */
export function formatList(parts: readonly string[]): string {
  if (parts.length < 2) return parts[0] ?? '';
  lists ??= new Intl.ListFormat(locale, { style: 'short', type: 'unit' });
  return lists.format(parts);
}

/** Several sentences as one text; '' for none. */
export function inTurn(sentences: readonly string[]): string {
  return sentences.reduce((first, second) => (first === '' ? second : t('ui.inTurn', { first, second })), '');
}
