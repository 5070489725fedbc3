import { EditorView, runScopeHandlers } from '@codemirror/view';
import { expect, it, onTestFinished } from 'vitest';
import { editing } from './setup';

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
