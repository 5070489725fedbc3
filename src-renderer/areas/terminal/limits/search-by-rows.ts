import type { SearchAddon } from '@xterm/addon-search';
import type { IBuffer, IBufferLine, Terminal } from '@xterm/xterm';

/** The part of the search that looks at one row, which the addon does not publish. */
interface Engine {
  _findInLine(term: string, from: Position, options: unknown, isBackward?: boolean): Hit | undefined;
}
interface Position {
  readonly startRow: number;
  readonly startCol: number;
}
interface Hit {
  readonly term: string;
  readonly row: number;
  readonly col: number;
  /** Cells. */
  readonly size: number;
}

/**
 * Makes a loaded search look only for the hits that begin in a row, as plain text in any case. The addon itself reads a wrapped
 * line from its beginning for each of its rows: a printed value of 300 kB would freeze the window for ten seconds at each key.
 */
export function searchByRows(terminal: Terminal, search: SearchAddon): void {
  const engine = Reflect.get(search, '_engine') as Engine;
  engine._findInLine = (term, { startRow: row, startCol }, _options, isBackward = false) => {
    const wanted = lowered(term);
    const { rows, text } = rowsFrom(terminal.buffer.active, row, wanted.length);
    if (!text.includes(wanted)) return undefined;
    const cells = cellsOf(rows, terminal.cols);
    const starts = cells.filter(({ col, at }) => col < terminal.cols && text.startsWith(wanted, at));
    const first = isBackward
      ? starts.findLast(({ col }) => col < startCol)
      : starts.find(({ col }) => col >= startCol);
    const last = first && cells.findLast(({ at }) => at < first.at + wanted.length);
    return last && { term, row, col: first.col, size: last.col + last.width - first.col };
  };
}

/** In lower case, with one form of sigma: `toLowerCase` takes the end of a row or of a search for the end of a word. */
function lowered(text: string): string {
  return text.toLowerCase().replaceAll('\u03c2', '\u03c3');
}

interface Row {
  readonly line: IBufferLine;
  /** In lower case. */
  readonly text: string;
}

/** A row, and those that continue it with at least `more` characters. */
function rowsFrom(buffer: IBuffer, first: number, more: number): { rows: Row[]; text: string } {
  const rows: Row[] = [];
  let text = '';
  for (let line = buffer.getLine(first); line && text.length < (rows[0]?.text.length ?? 0) + more;) {
    const index = first + rows.length + 1;
    // Beyond the end of a full scrollback, xterm gives its first line again.
    const next = index < buffer.length ? buffer.getLine(index) : undefined;
    const row = { line, text: lowered(line.translateToString(true)) };
    rows.push(row);
    text += row.text;
    line = next?.isWrapped ? next : undefined;
  }
  return { rows, text };
}

/** Each cell with its column, counted on from row to row, and where its characters are in the text of the rows. */
function cellsOf(rows: readonly Row[], columns: number): { col: number; width: number; at: number }[] {
  const cells = [];
  let at = 0;
  for (const [index, { line, text }] of rows.entries()) {
    const end = at + text.length;
    for (let col = 0; col < columns && at < end; col++) {
      const cell = line.getCell(col);
      if (!cell || cell.getWidth() === 0) continue;
      cells.push({ col: index * columns + col, width: cell.getWidth(), at });
      at += cell.getChars().toLowerCase().length || 1;
    }
    at = end;
  }
  return cells;
}
