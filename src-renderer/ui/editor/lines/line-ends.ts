import { EditorSelection, type EditorState, type StateCommand, type Text } from '@codemirror/state';

/**
 * Begins a new line as the text does: with "\r\n" where the line, or the one before it, ends with it. Leaves any other text to
 * the next command. A "\r" is an ordinary character here (see `basics`), so the cursor may stand on either side of it.
 */
export const insertCrlf: StateCommand = ({ state, dispatch }) => {
  if (state.readOnly || !isAtCrlf(state.doc, state.selection.main.head)) return false;
  const change = state.changeByRange(({ from, to }) => {
    const isAfterCr =
      from === to && state.sliceDoc(from - 1, from) === '\r' && state.sliceDoc(from, from + 1) !== '';
    // Between the two characters of a line end, the new line's own "\r" goes behind the cursor.
    const insert = state.toText(isAfterCr ? '\n\r' : '\r\n');
    return {
      changes: { from, to, insert },
      range: EditorSelection.cursor(from + (isAfterCr ? 1 : 2)),
    };
  });
  dispatch(state.update(change, { scrollIntoView: true, userEvent: 'input' }));
  return true;
};

/** Gives a pasted text the CRLF of the lines around it. A text that replaces the whole value keeps its own line ends. */
export function withLineEndsOf(text: string, state: EditorState): string {
  const { from, to, head } = state.selection.main;
  return to - from < state.doc.length && isAtCrlf(state.doc, head) ? text.replaceAll(/\r?\n/g, '\r\n') : text;
}

/** Whether the line at a position, or the line before it, ends with CRLF. */
export function isAtCrlf(doc: Text, at: number): boolean {
  const line = doc.lineAt(at);
  const before = line.number > 1 ? doc.line(line.number - 1) : line;
  return [line, before].some(({ text }) => text.endsWith('\r'));
}
