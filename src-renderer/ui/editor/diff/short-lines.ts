import { Change } from '@codemirror/merge';
import { isInsideLetter } from './limited-diff';
import type { ShownDiff } from './shown-diff';

/**
 * CodeMirror draws only a part of a line with 20,000 characters or more, and guesses the height of the rest. Side by side, each
 * guess makes the other side guess again, without end.
 */
const MAX_LINE_LENGTH = 10_000;

/** The same diff with breaks in its long lines. Unchanged text breaks at the same places on both sides, so no break is a change. */
export function withShortLines(diff: ShownDiff): ShownDiff {
  const [a, b] = [new Side(), new Side()];
  let done = 0;
  const addUnchanged = (to: number) => {
    const text = broken(diff.before.slice(done, to), Math.max(a.column, b.column));
    for (const side of [a, b]) side.add(text);
  };
  const changes = diff.changes.map(({ fromA, toA, fromB, toB }) => {
    addUnchanged(fromA);
    const [startA, startB] = [a.text.length, b.text.length];
    a.add(broken(diff.before.slice(fromA, toA), a.column));
    b.add(broken(diff.after.slice(fromB, toB), b.column));
    done = toA;
    return new Change(startA, a.text.length, startB, b.text.length);
  });
  addUnchanged(diff.before.length);
  return { ...diff, before: a.text, after: b.text, changes };
}

class Side {
  text = '';
  /** The length of the last line. */
  column = 0;

  add(part: string): void {
    const lineEnd = part.lastIndexOf('\n');
    this.column = lineEnd < 0 ? this.column + part.length : part.length - lineEnd - 1;
    this.text += part;
  }
}

/** Breaks the lines of a text whose first line begins in that column. */
function broken(text: string, column: number): string {
  const lines: string[] = [];
  let room = Math.max(0, MAX_LINE_LENGTH - column);
  for (let line of text.split('\n')) {
    for (; line.length > room; room = MAX_LINE_LENGTH) {
      const end = room - Number(isInsideLetter(line, room));
      lines.push(line.slice(0, end));
      line = line.slice(end);
    }
    lines.push(line);
    room = MAX_LINE_LENGTH;
  }
  return lines.join('\n');
}
