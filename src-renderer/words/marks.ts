import { literalSource } from '@shared/literal-source';

/** A longer search is not marked: it does not fit into a row, and can be too long for a regular expression. Characters. */
const MAX_SEARCH_LENGTH = 1000;
/** Each mark is an element, and a long key can have thousands of matches. */
const MAX_MARKS = 20;

interface Piece {
  readonly text: string;
  readonly isMatch: boolean;
}

/** Splits a text at the first 20 matches of `search`. */
export function piecesOf(text: string, search: string, ignoreCase: boolean): readonly Piece[] {
  if (search === '' || search.length > MAX_SEARCH_LENGTH) return [{ text, isMatch: false }];
  const first = text.split(new RegExp(`(${literalSource(search)})`, ignoreCase ? 'iu' : 'u'), 2 * MAX_MARKS);
  return [...first, text.slice(first.join('').length)]
    .map((piece, index) => ({ text: piece, isMatch: index % 2 === 1 }))
    .filter((piece) => piece.text !== '');
}
