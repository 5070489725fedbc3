import { history, historyKeymap } from '@codemirror/commands';
import { jsonLanguage } from '@codemirror/lang-json';
import { xmlLanguage } from '@codemirror/lang-xml';
import { yamlLanguage } from '@codemirror/lang-yaml';
import { bracketMatching, foldGutter, foldKeymap, StreamLanguage } from '@codemirror/language';
import { gotoLine, highlightSelectionMatches } from '@codemirror/search';
import { EditorState, type Extension } from '@codemirror/state';
import { drawSelection, EditorView, highlightActiveLineGutter, keymap, lineNumbers } from '@codemirror/view';
import type { Language } from '@shared/contract/values';
import { forAnyDepth } from './any-depth';
import { find } from './find/find';
import { gaps } from './gaps';
import { hexFrame } from './hex';
import { limitedKeymap } from './keymap';
import { crlfCursor, crlfEdits } from './lines/line-ends';
import { lineModes } from './line-modes';
import { signs } from './signs';
import { editorTheme } from './theme';
import { unixTimes } from './unix-times';

/** The kind of content: text in a language, or lines of hex digits. */
export type EditorLanguage = Language | 'hex';

/**
 * What every editor and both sides of a diff share. "\n" is the only line end; otherwise a value that
 * contains "\r" would lose it, because CodeMirror normalises line ends.
 */
export function basics(phrases: Readonly<Record<string, string>>): Extension {
  return [
    EditorState.lineSeparator.of('\n'),
    EditorState.phrases.of(phrases),
    crlfCursor,
    signs,
    gaps,
    drawSelection(),
    highlightSelectionMatches(),
    find,
    keymap.of([{ key: 'Mod-Alt-g', run: gotoLine }]),
    editorTheme,
  ];
}

/** Tab is left to the page, so it leaves the editor like any field. */
export const editing: Extension = [
  history(),
  crlfEdits,
  highlightActiveLineGutter(),
  keymap.of([...limitedKeymap, ...historyKeymap, ...foldKeymap]),
];

/** For read-only text: navigable by keyboard. */
export const reading: Extension = keymap.of([...limitedKeymap, ...foldKeymap]);

const grammars: Record<Language, () => Extension> = {
  text: () => [],
  json: () => [foldGutter(), bracketMatching(), forAnyDepth(jsonLanguage)],
  yaml: () => [foldGutter(), forAnyDepth(yamlLanguage)],
  xml: () => [foldGutter(), forAnyDepth(xmlLanguage)],
  toml: () => StreamLanguage.define(lineModes.toml),
  properties: () => StreamLanguage.define(lineModes.properties),
};

/** The parser of YAML makes typing stutter in a longer text, which therefore has no colours. Characters. */
const MAX_YAML_LENGTH = 300_000;

/** What an editor needs for a text of that language and length. */
export function languageOf(language: EditorLanguage, length: number): Extension {
  if (language === 'hex') return hexFrame;
  const grammar = language === 'yaml' && length > MAX_YAML_LENGTH ? [] : grammars[language]();
  return [lineNumbers(), grammar, unixTimes, EditorView.lineWrapping];
}
