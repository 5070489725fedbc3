import type { Chunk } from '@codemirror/merge';
import type { Text } from '@codemirror/state';
import { SIGNS } from '@shared/values/signs';

/**
 * What was removed is drawn at once where it stands between the other lines: 30,000 lines take 4 s. Where the texts lie side by
 * side, only what is on the screen is drawn.
 */
const MAX_REMOVED = { lines: 3000, characters: 100_000, effort: 5000 ** 2 };

/** A shorter line costs as much for each character as one of this length: 100,000 letters of both directions take 1 s in lines of any length. */
const SHORT_LINE = 2500;

/** A line with more than plain ASCII can take a time that grows with the square of its length: 90,000 tabs take 11 s. */
const effortOf = (line: string) =>
  /[^ -~]/.test(line) ? line.length * Math.max(line.length, SHORT_LINE) : 0;

/** Whether the lines that these chunks remove take too long to draw between the others. */
export function removesMuch(original: Text, chunks: readonly Chunk[]): boolean {
  const lineAt = (at: number) => original.lineAt(Math.min(at, original.length)).number;
  let [lines, characters, effort] = [0, 0, 0];
  for (const { fromA, toA } of chunks) {
    lines += lineAt(toA) - lineAt(fromA);
    characters += toA - fromA;
    if (lines > MAX_REMOVED.lines || characters > MAX_REMOVED.characters) return true;
    for (const line of original.sliceString(fromA, toA).split('\n')) effort += effortOf(line);
  }
  return effort > MAX_REMOVED.effort;
}

/** Whether these chunks remove hidden characters. Between the other lines those would get no sign, and could reorder the text. */
export function removesSigns(original: Text, chunks: readonly Chunk[]): boolean {
  return chunks.some(({ fromA, toA }) => original.sliceString(fromA, toA).search(SIGNS) >= 0);
}
