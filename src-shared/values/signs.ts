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
const ACCENTS = afterTen(JOINING);

/** Hangul's leading consonants, vowels and trailing consonants, and the vowels of Kirat Rai. Each joins the next of its class. */
const JAMO = [
  String.raw`[\u1100-\u115f\ua960-\ua97c]`,
  String.raw`[\u1160-\u11a7\ud7b0-\ud7c6\u{16d63}\u{16d67}-\u{16d6a}]`,
  String.raw`[\u11a8-\u11ff\ud7cb-\ud7fb]`,
];
/** The viramas that join two consonants ("Linker" in UAX 29), for a character class. */
const VIRAMAS = String.raw`\u094d\u09cd\u0acd\u0b4d\u0c4d\u0d4d\u1039\u17d2\u1a60\u1b44\u1bab\ua9c0\uaaf6\u{10a3f}\u{11133}\u{113d0}\u{1193e}\u{11a47}\u{11a99}\u{11f42}`;
/** A consonant or an emoji, with the marks that join it to the next one. */
const LINK = String.raw`(?=\p{L}${JOINING}{0,9}[${VIRAMAS}]|\p{Extended_Pictographic}${JOINING}{0,9}\u200d)(?!${JOINING}).${JOINING}{1,10}`;
/** Such a chain after its first ten links. The cheap checks come first, which keeps the search fast. */
const CHAIN = String.raw`(?=\P{ASCII}${JOINING})(?=${LINK})(?<=(?:${LINK}){10})(?:${LINK}){1,16383}`;

/**
 * The pattern of a very long grapheme after its first ten parts. A grapheme cannot wrap, and in one of 400,000 jamo each
 * cursor key takes 10 s.
 */
export const PILE = [ACCENTS, ...JAMO.map(afterTen), CHAIN].join('|');

function afterTen(character: string): string {
  return `${character}(?<=${character}{${MOST_ACCENTS + 1}})${character}{0,65535}`;
}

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
