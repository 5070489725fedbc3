import { toText } from '@shared/bytes';
import type { CutBytes } from '@shared/contract/watch';
import { autoMode } from '../../values/value-mode';

/** Bytes of a key or a value that a row draws: more never fits. */
const DRAWN = 300;
/** Unchanged characters shown before a difference, for orientation. */
const CONTEXT = 20;

/** A key or a value in a row: escaped text, with an ellipsis where it is cut. */
export function shortText({ bytes, size }: CutBytes): string {
  const drawn = wholeCharacters(bytes, DRAWN);
  return drawn.length < size ? `${toText(drawn)}…` : toText(drawn);
}

/** Whether a value begins with bytes that are not text. */
export function isBinary({ bytes }: CutBytes): boolean {
  return autoMode(wholeCharacters(bytes, DRAWN)) === 'hex';
}

/** At most the first `max` bytes, without half a character at the end. */
function wholeCharacters(bytes: Uint8Array, max: number): Uint8Array {
  let end = Math.min(bytes.length, max);
  if (end === bytes.length && bytes.length <= max) return bytes;
  while (end > 0 && ((bytes[end] ?? 0) & 0xc0) === 0x80) end--;
  return bytes.subarray(0, end);
}

/** Characters of a removed text that a row draws: the new value must keep its room. */
const REMOVED = 24;

/** A piece of a value in a row. */
export interface Piece {
  readonly kind: 'same' | 'removed' | 'added';
  readonly text: string;
}

/**
 * The difference of two texts in one line: the common start (shortened) and end, and between them the removed
 * and the added text, in whole words. A long removed text is shortened.
 */
export function inlineDiff(before: string, after: string): readonly Piece[] {
  if (before === after) return [{ kind: 'same', text: after }];
  const [old, now] = [before.match(WORD) ?? [], after.match(WORD) ?? []];
  const start = sharedCount(old, now);
  const end = sharedCount(old.slice(start).reverse(), now.slice(start).reverse());
  const between = (words: readonly string[]) => words.slice(start, words.length - end).join('');
  const [head, removed] = [now.slice(0, start).join(''), between(old)];
  const pieces: Piece[] = [
    { kind: 'same', text: head.length > 2 * CONTEXT ? `…${lastOf(head, CONTEXT)}` : head },
    { kind: 'removed', text: removed.length > REMOVED ? `${firstOf(removed, REMOVED)}…` : removed },
    { kind: 'added', text: between(now) },
    { kind: 'same', text: now.slice(now.length - end).join('') },
  ];
  return pieces.filter(({ text }) => text !== '');
}

/** An escape of `toText` counts as one character, and belongs to no word. */
const CHARACTER = /\\x\w\w|\\\\|./gsu;
const WORD = /\\x\w\w|\\\\|\w+|./gsu;

function sharedCount(some: readonly string[], other: readonly string[]): number {
  const differs = some.findIndex((word, at) => word !== other[at]);
  return differs < 0 ? some.length : differs;
}

const firstOf = (text: string, max: number) => fitting(text.match(CHARACTER) ?? [], max).join('');

const lastOf = (text: string, max: number) =>
  fitting((text.match(CHARACTER) ?? []).reverse(), max)
    .reverse()
    .join('');

/** The first characters that fit into `max` UTF-16 units. */
function fitting(characters: readonly string[], max: number): string[] {
  let left = max;
  return characters.filter(({ length }) => (left -= length) >= 0);
}
