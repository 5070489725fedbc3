import { spoken } from './language';
import { t } from './text';

/** Several names as a list, as the language writes it: `a, b`. */
export function formatList(parts: readonly string[]): string {
  return parts.join(spoken().comma);
}

/** Several sentences as one text; '' for none. */
export function inTurn(sentences: readonly string[]): string {
  return sentences.reduce((first, second) => (first === '' ? second : t('ui.inTurn', { first, second })), '');
}

/** A sentence that follows one in another element, with the space that the language puts between them. */
export function following(sentence: string): string {
  return t('ui.inTurn', { first: '', second: sentence });
}
