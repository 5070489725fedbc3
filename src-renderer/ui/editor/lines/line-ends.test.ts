import { undo } from '@codemirror/commands';
import { EditorView, runScopeHandlers } from '@codemirror/view';
import { expect, onTestFinished, test } from 'vitest';
import { basics, editing } from '../setup';

/** An editor whose cursor is at the bar. */
function editorOf(marked: string): EditorView {
  const selection = { anchor: marked.indexOf('|') };
  const view = new EditorView({ doc: marked.replace('|', ''), selection, extensions: [basics({}), editing] });
  onTestFinished(() => view.destroy());
  return view;
}

function markedIn({ state }: EditorView): string {
  const { head } = state.selection.main;
  return `${state.sliceDoc(0, head)}|${state.sliceDoc(head)}`;
}

function after(marked: string, keys: string): string {
  const view = editorOf(marked);
  for (const each of keys.split(' ')) {
    const [altKey = false, ctrlKey = false, shiftKey = false] = ['Alt', 'Ctrl', 'Shift'].map((name) =>
      each.includes(`${name}+`),
    );
    const event = new KeyboardEvent('keydown', { key: each.replace(/.*\+/, ''), altKey, ctrlKey, shiftKey });
    runScopeHandlers(view, event, 'editor');
  }
  return markedIn(view);
}

const withCrlf = (text: string) => text.replaceAll('\n', '\r\n');

test.each([
  'End',
  'End End',
  'End Enter',
  'Shift+End Backspace',
  'ArrowRight',
  'ArrowLeft',
  'Shift+ArrowRight Delete',
  'Shift+ArrowLeft Delete',
  'Enter',
  'Ctrl+Enter',
  'Backspace',
  'Delete',
  'Ctrl+Delete',
  'Ctrl+Backspace',
  'Alt+ArrowUp',
  'Alt+ArrowDown',
  'Shift+Alt+ArrowUp',
  'Shift+Alt+ArrowDown',
])('%s does to CRLF what it does to LF, wherever the cursor is', (keys) => {
  const text = 'ab\n\n  cd \nef\ng';
  for (let at = 0; at <= text.length; at++) {
    const marked = `${text.slice(0, at)}|${text.slice(at)}`;
    expect(after(withCrlf(marked), keys), JSON.stringify(marked)).toBe(withCrlf(after(marked, keys)));
  }
});

test.each([
  ['a|\r\nb\nc\r\n', 'Enter', 'a\r\n|\r\nb\nc\r\n'],
  ['a\r\nb|\nc\r\n', 'Enter', 'a\r\nb\n|\nc\r\n'],
  ['a|\r\nb\nc\r\n', 'Delete', 'a|b\nc\r\n'],
  ['a\r\nb\n|c\r\n', 'Backspace', 'a\r\nb|c\r\n'],
  ['a\r\nb|\nc\r\n', 'Alt+ArrowUp', 'b|\na\r\nc\r\n'],
  ['a|\rb\r\n', 'Delete', 'a|b\r\n'],
])('in the mixed text %j, %s keeps the other line ends', (before, keys, result) => {
  expect(after(before, keys)).toBe(result);
});

test('a click behind a line puts the cursor before its CRLF', () => {
  const view = editorOf('|a\r\nb');
  view.dispatch({ selection: { anchor: 2 }, userEvent: 'select.pointer' });
  expect(markedIn(view)).toBe('a|\r\nb');
});

test.each([
  ['a|\r\n', 'ac\r\nd\r\n|\r\n'],
  ['a\r\n|', 'a\r\nc\r\nd\r\n|'],
  ['a|\n', 'ac\nd\r\n|\n'],
  ['|', 'c\nd\r\n|'],
])('a paste into %j gives %j, and one undo takes it back', (before, result) => {
  const view = editorOf(before);
  view.dispatch(view.state.replaceSelection('c\nd\r\n'), { userEvent: 'input.paste' });
  expect(markedIn(view)).toBe(result);
  undo(view);
  expect(markedIn(view)).toBe(before);
});

test('a CR that Find selected can be deleted alone', () => {
  const view = editorOf('|a\r\nb');
  view.dispatch({ selection: { anchor: 1, head: 2 }, userEvent: 'select.search' });
  view.dispatch(view.state.replaceSelection(''), { userEvent: 'delete.selection' });
  expect(markedIn(view)).toBe('a|\nb');
});
