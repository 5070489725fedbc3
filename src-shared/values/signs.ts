import { FLAG_NAME, PREPENDED } from '../visible-text';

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

/** What joins the letter before or after it. The Thai and Lao vowel "am" does so without being a mark. */
const JOINING = String.raw`[\p{M}\p{Grapheme_Extend}\p{Emoji_Modifier}\p{Default_Ignorable_Code_Point}\u0e33\u0eb3${PREPENDED}]`;
const MOST_ACCENTS = 10;
/**
 * The pattern of a letter's accents after the first ten. Accents have no width, so all of them would be on the screen at once:
 * 30 letters with 20,000 accents each take 5 s to draw.
 */
export const PILE = `${JOINING}(?<=${JOINING}{${MOST_ACCENTS + 1}})${JOINING}{0,65535}`;

/** What an editor draws as a sign each (`ui/editor/signs.ts`). A pile is the first group. */
export const SIGNS = new RegExp(`${UNSEEN}|(${PILE})`, 'gu');
/** In what the editor draws at once: 2,000 take a browser 0.3 s to lay out, 20,000 take 7 s, and 50,000 more than a minute. */
export const MOST_SIGNS = 2000;
/** What is drawn at once, about, and what a new line takes of it at least. Characters. */
const [DRAWN, LINE] = [16_384, 100];

/** Whether there are too many signs in any part that is drawn at once. */
export function hasManySigns(text: string): boolean {
  const places: number[] = [];
  let [lines, accents] = [0, 0];
  let end = text.indexOf('\n');
  for (const { index, 1: pile } of text.matchAll(SIGNS)) {
    for (; end >= 0 && end < index; end = text.indexOf('\n', end + 1)) lines++;
    const place = index + lines * LINE - accents;
    if (pile) accents += MOST_ACCENTS + pile.length - 1;
    if (place - (places[places.length - MOST_SIGNS] ?? -Infinity) < DRAWN) return true;
    places.push(place);
  }
  return false;
}
