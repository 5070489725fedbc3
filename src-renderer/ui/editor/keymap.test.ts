import { EditorView, runScopeHandlers } from '@codemirror/view';
import { expect, it, onTestFinished } from 'vitest';
import { editing, reading } from './setup';

/** Indents a selection of so many lines. */
function indented(lines: number): EditorView {
  const doc = Array<string>(lines).fill('a').join('\n');
  const view = new EditorView({ doc, selection: { anchor: 0, head: doc.length }, extensions: editing });
  onTestFinished(() => view.destroy());
  runScopeHandlers(view, new KeyboardEvent('keydown', { key: ']', ctrlKey: true }), 'editor');
  return view;
}

it('indents up to 10,000 lines, and says why it leaves more unchanged', () => {
  const [few, many] = [indented(10_000), indented(10_001)];
  expect([few, many].map(({ state }) => state.doc.line(1).text)).toEqual(['  a', 'a']);
  expect(many.dom.textContent).toContain('at most 10,000 lines');
});

it.each([
  ['a word', 'one two', 3],
  ['blank lines and a word', ' \n\n one.two', 7],
  ['punctuation', '": 1', 2],
  ['1,000 blank lines at most', '\n'.repeat(5000), 1000],
])('a move by word passes %s, with and without Shift', (_, doc, head) => {
  for (const [extensions, shiftKey] of [
    [editing, false],
    [reading, true],
  ] as const) {
    const view = new EditorView({ doc, extensions });
    onTestFinished(() => view.destroy());
    runScopeHandlers(
      view,
      new KeyboardEvent('keydown', { key: 'ArrowRight', ctrlKey: true, shiftKey }),
      'editor',
    );
    expect(view.state.selection.main).toMatchObject({ anchor: shiftKey ? 0 : head, head });
  }
});

it.each([
  [100_000, 2],
  [100_001, 1],
])('duplicating a line of %i characters leaves %i lines', (length, lines) => {
  const view = new EditorView({ doc: 'a'.repeat(length), extensions: editing });
  onTestFinished(() => view.destroy());
  runScopeHandlers(
    view,
    new KeyboardEvent('keydown', { key: 'ArrowDown', altKey: true, shiftKey: true }),
    'editor',
  );
  expect(view.state.doc.lines).toBe(lines);
});
