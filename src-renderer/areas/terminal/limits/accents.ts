import type { Terminal } from '@xterm/xterm';

/** The tallest stack of Tibetan has as many. A screen full of letters with 30 takes seconds to draw. */
const MOST_ACCENTS = 8;

/** A line as xterm keeps it, which it does not publish. */
interface Line {
  getString(column: number): string;
  addCodepointToCell: (this: Line, column: number, code: number, width: number) => void;
}

let isLimited = false;

/**
 * Makes all terminals drop the accents of a letter that has too many: a browser needs many seconds to draw one with 700,000.
 * A filter on the output would not do, since accents that are far apart there can end in one cell.
 */
export function limitAccents(terminal: Terminal): void {
  if (isLimited) return;
  isLimited = true;
  const lines = Object.getPrototypeOf(Reflect.get(terminal.buffer.active.getLine(0) ?? {}, '_line')) as Line;
  const add = lines.addCodepointToCell;
  lines.addCodepointToCell = function (column, code, width) {
    if (this.getString(column).length <= MOST_ACCENTS) add.call(this, column, code, width);
  };
}
