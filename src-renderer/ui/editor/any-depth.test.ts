import { jsonLanguage } from '@codemirror/lang-json';
import { yamlLanguage } from '@codemirror/lang-yaml';
import { ensureSyntaxTree, type LRLanguage } from '@codemirror/language';
import { EditorState } from '@codemirror/state';
import { expect, test } from 'vitest';
import { forAnyDepth } from './any-depth';

/** The tree of `[1]` after an edit. */
function treeIn(language: LRLanguage): string | undefined {
  const { state } = EditorState.create({ doc: '[]', extensions: language }).update({
    changes: { from: 1, insert: '1' },
  });
  return ensureSyntaxTree(state, state.doc.length, 60_000)?.topNode.firstChild?.name;
}

// The depth at which a real text overflows the stack depends on the engine and on what it has compiled.
const descend = (): never => descend();
const overflowing = jsonLanguage.configure({ wrap: (parse) => Object.assign(parse, { advance: descend }) });

test('a text that overflows the stack of its parser can be edited as plain text', () => {
  expect(() => treeIn(overflowing)).toThrow(RangeError);
  expect(treeIn(forAnyDepth(overflowing))).toBeUndefined();
});

test.each(['? ', '- ', '- &a ! '])('YAML that nests %j too deeply for the parser can be edited', (level) => {
  const doc = `${level.repeat(2600)}\na\n`;
  const state = EditorState.create({ doc, extensions: forAnyDepth(yamlLanguage) });
  expect(ensureSyntaxTree(state, doc.length, 60_000)?.topNode.firstChild).toBeNull();
  const typed = state.update({ changes: { from: doc.length, insert: 'b' } }).state;
  expect(typed.doc.toString()).toBe(`${doc}b`);
});

test('other text is parsed', () => {
  expect(treeIn(forAnyDepth(jsonLanguage))).toBe('Array');
});
