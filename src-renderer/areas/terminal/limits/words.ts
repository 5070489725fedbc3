import type { Terminal } from '@xterm/xterm';

/** The part of the selection that finds a word, which xterm does not publish. */
interface Selection {
  _getWordAt(...where: unknown[]): unknown;
}

const MAX_ROWS = 500;

/**
 * Makes a double click in an open terminal follow a word for 500 rows at most in each direction. xterm calls itself for each row, so
 * a word that fills the scrollback would overflow the stack.
 */
export function limitWords(terminal: Terminal): void {
  const selection = Reflect.get(Reflect.get(terminal, '_core') as object, '_selectionService') as Selection;
  const wordAt = selection._getWordAt.bind(selection);
  let rows = 0;
  selection._getWordAt = (...where) => {
    if (rows > MAX_ROWS) return undefined;
    rows++;
    try {
      return wordAt(...where);
    } finally {
      rows--;
    }
  };
}
