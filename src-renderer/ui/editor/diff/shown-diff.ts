import { Change } from '@codemirror/merge';
import { limitedDiff } from './limited-diff';

/** Two texts and what changed between them. With `isCut`, they are only the beginnings. */
export interface ShownDiff {
  readonly before: string;
  readonly after: string;
  readonly changes: readonly Change[];
  readonly isCut: boolean;
}

/** On each side. The library marks all lines of a change whenever the user scrolls: 240,000 take half a second. */
const MAX_CHANGED_LINES = 25_000;

/** Compares two texts, and ends both where too many lines have changed. */
export function shownDiff(before: string, after: string): ShownDiff {
  const changes = limitedDiff(before, after);
  let left = MAX_CHANGED_LINES;
  for (const [at, { fromA, toA, fromB, toB }] of changes.entries()) {
    const [a, b] = [firstLines(before.slice(fromA, toA), left), firstLines(after.slice(fromB, toB), left)];
    const [endA, endB] = [fromA + a.length, fromB + b.length];
    if (endA < toA || endB < toB) {
      const shown = [...changes.slice(0, at), new Change(fromA, endA, fromB, endB)];
      return { before: before.slice(0, endA), after: after.slice(0, endB), changes: shown, isCut: true };
    }
    left -= Math.max(a.lineEnds, b.lineEnds);
  }
  return { before, after, changes, isCut: false };
}

/** The longest beginning of a text that has at most this many line ends. */
function firstLines(text: string, max: number): { readonly length: number; readonly lineEnds: number } {
  let lineEnds = 0;
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1), lineEnds++)
    if (lineEnds === max) return { length: at, lineEnds };
  return { length: text.length, lineEnds };
}
