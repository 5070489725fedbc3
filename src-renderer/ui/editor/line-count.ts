/** The limit of a diff and a merge. A few kilobytes can inflate to four million lines, which take 5 s to compare. */
export const MAX_LINES = 500_000;

/** Counts the lines of a text, and stops once they are more than `MAX_LINES`. */
export function linesOf(text: string): number {
  let lines = 1;
  for (let at = text.indexOf('\n'); at >= 0 && lines <= MAX_LINES; at = text.indexOf('\n', at + 1)) lines++;
  return lines;
}
