/** A word of this many characters or more is none of any language. */
const LONG_WORD = /(?<!\S)\S{500}\S*/g;
/** Neither pattern is tried again from each letter, which takes seconds for a megabyte of words with 499 letters. */
const PART = /\S{500}/guy;

/**
 * The text with line breaks in very long words, except those of ASCII alone: a browser needs minutes to lay out a letter with
 * 100,000 accents in one line. Only for text that is looked at. The breaks depend on nothing but the word, so that two texts can
 * still be compared.
 */
export function withBrokenWords(text: string): string {
  // This look is several times faster than the search for words.
  if (!/[^\n -~]/.test(text)) return text;
  return text.replace(LONG_WORD, (word) =>
    word.replace(PART, (part) => (/[^!-~]/.test(part) ? `${part}\n` : part)),
  );
}
