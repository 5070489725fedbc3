import { indentService } from '@codemirror/language';
import {
  type ChangeSpec,
  countColumn,
  EditorSelection,
  EditorState,
  type Extension,
  type SelectionRange,
  type Text,
  Transaction,
} from '@codemirror/state';
import { type Command, keymap } from '@codemirror/view';

/*
 * CR is an ordinary character to CodeMirror (see `basics`), so its commands take it for the last one of a line. These
 * extensions make a CRLF act as one line end.
 */

/** Whether the line at a position ends with CRLF. The last line counts as the one before it. */
export function isAtCrlf(doc: Text, at: number): boolean {
  const number = Math.min(doc.lineAt(at).number, doc.lines - 1);
  return number > 0 && doc.line(number).text.endsWith('\r');
}

function isInsideCrlf(doc: Text, at: number): boolean {
  return at > 0 && doc.sliceString(at - 1, at + 1) === '\r\n';
}

function splitsCrlf({ selection, doc }: Pick<EditorState, 'selection' | 'doc'>): boolean {
  return selection.ranges.some(({ from, to }) => isInsideCrlf(doc, from) || isInsideCrlf(doc, to));
}

function beforeCr(doc: Text, range: SelectionRange): SelectionRange {
  const [anchor = 0, head = 0] = [range.anchor, range.head].map((at) =>
    isInsideCrlf(doc, at) ? at - 1 : at,
  );
  return anchor === head
    ? EditorSelection.cursor(head, -1, undefined, range.goalColumn)
    : EditorSelection.range(anchor, head, range.goalColumn);
}

/** Only Find may select half of a CRLF, for a pattern that names `\r`. */
const cursorFilter = EditorState.transactionFilter.of((transaction) => {
  const { newDoc: doc, newSelection: selection, docChanged } = transaction;
  const isMoved = (docChanged || transaction.selection) && !transaction.isUserEvent('select.search');
  if (!isMoved || !splitsCrlf({ doc, selection })) return transaction;
  const ranges = selection.ranges.map((range) => beforeCr(doc, range));
  return [transaction, { selection: EditorSelection.create(ranges, selection.mainIndex), sequential: true }];
});

/** A step of one character would end inside the CRLF, and be taken back. */
function stepOverCrlf(isSelecting: boolean): Command {
  return (view) => {
    const { anchor, head, empty } = view.state.selection.main;
    if (!(empty || isSelecting) || !isInsideCrlf(view.state.doc, head + 1)) return false;
    const selection = { anchor: isSelecting ? anchor : head + 2, head: head + 2 };
    view.dispatch({ selection, scrollIntoView: true, userEvent: 'select' });
    return true;
  };
}

const forward = [{ key: 'ArrowRight' }, { key: 'Mod-ArrowRight', mac: 'Alt-ArrowRight' }, { mac: 'Ctrl-f' }];

/** Keeps the cursor from standing between CR and LF. It must come before the default keys. */
export const crlfCursor: Extension = [
  cursorFilter,
  keymap.of(forward.map((keys) => ({ ...keys, run: stepOverCrlf(false), shift: stepOverCrlf(true) }))),
];

/** Whether an edit is meant to the character, or keeps its line ends by itself. */
function isExact(transaction: Transaction): boolean {
  const { startState, changes } = transaction;
  if (transaction.annotation(Transaction.remote) || transaction.isUserEvent('input.replace')) return true;
  // Lines move with their own ends. Only the last line has none.
  if (transaction.isUserEvent('move.line')) return !changes.touchesRange(startState.doc.length);
  return splitsCrlf(startState);
}

/** The further changes, in the new text, that make the line ends around an edit whole. */
function repairsOf(transaction: Transaction): ChangeSpec[] {
  const { doc } = transaction.startState;
  const repairs: ChangeSpec[] = [];
  transaction.changes.iterChanges((oldFrom, oldTo, from, to, inserted) => {
    // A text that replaces the whole value keeps its own line ends.
    if (oldTo - oldFrom === doc.length) return;
    const text = inserted.toString();
    if (isInsideCrlf(doc, oldFrom)) repairs.push({ from: from - 1, to: from });
    if (isAtCrlf(doc, oldFrom)) repairs.push(asCrlf(text, from));
    if (text.endsWith('\r')) {
      const isLastLine = transaction.isUserEvent('move.line') && to === transaction.newDoc.length;
      if (isLastLine) repairs.push({ from: to - 1, to });
    } else if (isInsideCrlf(doc, oldTo)) {
      const joinsLines = transaction.isUserEvent('delete.forward') && oldTo - oldFrom === 1;
      repairs.push(joinsLines ? { from: to, to: to + 1 } : { from: to, insert: '\r' });
    }
  });
  return repairs;
}

/** Gives a CR to each LF of a text at `at`. It is one change, because a paste can have very many lines. */
function asCrlf(text: string, at: number): ChangeSpec {
  const [from, to] = [text.search(/\r?\n/), text.lastIndexOf('\n') + 1];
  if (from < 0) return [];
  return { from: at + from, to: at + to, insert: text.slice(from, to).replaceAll(/\r?\n/g, '\r\n') };
}

const editFilter = EditorState.transactionFilter.of((transaction) => {
  const changes = transaction.docChanged && !isExact(transaction) ? repairsOf(transaction) : [];
  return changes.length === 0 ? transaction : [transaction, { changes, sequential: true }];
});

/** CodeMirror would count the CR of a blank line as indentation. */
const blankLineIndent = indentService.of(({ state }, at) => {
  const blanks = /^([ \t]*)\r$/.exec(state.doc.lineAt(at).text)?.[1];
  return blanks === undefined ? undefined : countColumn(blanks, state.tabSize);
});

/** No edit splits a CRLF, and new lines end as the line does in which they begin. It must come after `crlfCursor`. */
export const crlfEdits: Extension = [editFilter, blankLineIndent];
