import { FLAG_NAME } from '../visible-text';

const CONTROL = String.raw`[\0-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f\u2028\u2029\u2800\ufff9-\ufffc]|\r(?!\n)`;
/** Where an invisible character shapes the one before it. */
const SHAPING = [
  // The scripts from Arabic to Mongolian.
  String.raw`[\u0620-\u18af][\u200c\u200d\p{Variation_Selector}]`,
  String.raw`[\p{Extended_Pictographic}\p{Emoji_Modifier}]\ufe0f?\u200d`,
  String.raw`[\p{Extended_Pictographic}\p{Unified_Ideograph}]\p{Variation_Selector}`,
  // A keycap emoji.
  String.raw`\ufe0f(?=\u20e3)`,
  String.raw`\u{1f3f4}(?=${FLAG_NAME}).{1,6}`,
].join('|');
/** The pattern of one character that nobody would see. */
export const UNSEEN = String.raw`${CONTROL}|\p{Default_Ignorable_Code_Point}(?<!${SHAPING})`;

/** What an editor draws as a sign each (`ui/editor/signs.ts`). */
export const SIGNS = new RegExp(UNSEEN, 'gu');
/** The most signs that the editor draws at once. A pasted terminal log can have far more: 2,000 take 0.3 s to lay out, and 20,000 take 7 s. */
export const MAX_SIGNS = 2000;
/** About how much the editor draws at once, and the least that a line counts for. Characters. */
const [DRAWN, LINE] = [16_384, 100];

/** Whether there are too many signs in any part that is drawn at once. */
export function hasManySigns(text: string): boolean {
  const places: number[] = [];
  let lines = 0;
  let end = text.indexOf('\n');
  for (const { index } of text.matchAll(SIGNS)) {
    for (; end >= 0 && end < index; end = text.indexOf('\n', end + 1)) lines++;
    const place = index + lines * LINE;
    if (place - (places[places.length - MAX_SIGNS] ?? -Infinity) < DRAWN) return true;
    places.push(place);
  }
  return false;
}
