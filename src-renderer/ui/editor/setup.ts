import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { json } from '@codemirror/lang-json';
import { xmlLanguage } from '@codemirror/lang-xml';
import { yaml } from '@codemirror/lang-yaml';
import { bracketMatching, foldGutter, foldKeymap, StreamLanguage } from '@codemirror/language';
import { properties } from '@codemirror/legacy-modes/mode/properties';
import { toml } from '@codemirror/legacy-modes/mode/toml';
import { highlightSelectionMatches, search, searchKeymap } from '@codemirror/search';
import { EditorState, type Extension } from '@codemirror/state';
import {
  drawSelection,
  EditorView,
  highlightActiveLineGutter,
  highlightSpecialChars,
  keymap,
  lineNumbers,
} from '@codemirror/view';
import type { Language } from '@shared/contract/values';
import { hexFrame } from './hex';
import { insertCrlf } from './line-ends';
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
    highlightSpecialChars(),
    drawSelection(),
    highlightSelectionMatches(),
    search({ top: true }),
    editorTheme,
  ];
}

/** Tab is left to the page, so it leaves the editor like any field. */
export const editing: Extension = [
  history(),
  highlightActiveLineGutter(),
  keymap.of([
    { key: 'Enter', run: insertCrlf, shift: insertCrlf },
    ...defaultKeymap,
    ...searchKeymap,
    ...historyKeymap,
    ...foldKeymap,
  ]),
];

/** For read-only text: searchable, and navigable by keyboard. */
export const reading: Extension = keymap.of([...defaultKeymap, ...searchKeymap, ...foldKeymap]);

const grammars: Record<Language, () => Extension> = {
  text: () => [],
  json: () => [foldGutter(), bracketMatching(), json()],
  yaml: () => [foldGutter(), yaml()],
  xml: () => [foldGutter(), xmlLanguage],
  toml: () => StreamLanguage.define(toml),
  properties: () => StreamLanguage.define(properties),
};

export function languageOf(language: EditorLanguage): Extension {
  if (language === 'hex') return hexFrame;
  return [lineNumbers(), grammars[language](), unixTimes, EditorView.lineWrapping];
}
