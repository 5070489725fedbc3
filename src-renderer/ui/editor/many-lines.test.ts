import { EditorView, runScopeHandlers } from '@codemirror/view';
import { expect, it, onTestFinished } from 'vitest';
import { toasts } from '../overlays/toast';
import { editing } from './setup';

/** Indents a selection of so many lines, and returns the first. */
function indented(lines: number): string {
  const doc = Array<string>(lines).fill('a').join('\n');
  const view = new EditorView({ doc, selection: { anchor: 0, head: doc.length }, extensions: editing });
  onTestFinished(() => view.destroy());
  runScopeHandlers(view, new KeyboardEvent('keydown', { key: ']', ctrlKey: true }), 'editor');
  return view.state.doc.line(1).text;
}

it('indents up to 10,000 lines, and says why it leaves more unchanged', () => {
  expect([indented(10_000), indented(10_001)]).toEqual(['  a', 'a']);
  expect(toasts.value.at(-1)?.title).toContain('at most 10,000 lines');
});
