import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { jsonLanguage } from '@codemirror/lang-json';
import { xmlLanguage } from '@codemirror/lang-xml';
import { yamlLanguage } from '@codemirror/lang-yaml';
import { bracketMatching, foldGutter, foldKeymap, StreamLanguage } from '@codemirror/language';
import { properties } from '@codemirror/legacy-modes/mode/properties';
import { toml } from '@codemirror/legacy-modes/mode/toml';
import { gotoLine, highlightSelectionMatches } from '@codemirror/search';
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
import { t } from '../../i18n/text';
import { forAnyDepth } from './any-depth';
import { find } from './find/find';
import { hexFrame } from './hex';
import { insertCrlf } from './line-ends';
import { editorTheme } from './theme';
import { unixTimes } from './unix-times';

/** The kind of content: text in a language, or lines of hex digits. */
export type EditorLanguage = Language | 'hex';

/** Accents and other characters without width, such as joiners. */
const NO_WIDTH = String.raw`[\p{M}\p{Default_Ignorable_Code_Point}]`;
/**
 * After a letter's first ten accents, one sign replaces the rest. Accents have no width, so all of them would be on the
 * screen at once: 30 letters with 20,000 accents each take 5 s to draw.
 */
const PILED_ACCENTS = new RegExp(`(?<=${NO_WIDTH}{10})${NO_WIDTH}+`, 'u');

/** The carriage return of a line end gets a quiet sign that every font has. */
function signOf(code: number, description: string | null, placeholder: string): HTMLElement {
  const title = /\p{M}/u.test(String.fromCodePoint(code)) ? t('ui.editor.moreAccents') : description;
  const look =
    code === 0x0d
      ? { className: 'cm-return', textContent: 'CR' }
      : { className: 'cm-specialChar', textContent: placeholder };
  return Object.assign(document.createElement('span'), { ...look, title: title ?? '' });
}

/**
 * What every editor and both sides of a diff share. "\n" is the only line end; otherwise a value that
 * contains "\r" would lose it, because CodeMirror normalises line ends.
 */
export function basics(phrases: Readonly<Record<string, string>>): Extension {
  return [
    EditorState.lineSeparator.of('\n'),
    EditorState.phrases.of(phrases),
    highlightSpecialChars({ render: signOf, addSpecialChars: PILED_ACCENTS }),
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
  highlightActiveLineGutter(),
  keymap.of([
    { key: 'Enter', run: insertCrlf, shift: insertCrlf },
    ...defaultKeymap,
    ...historyKeymap,
    ...foldKeymap,
  ]),
];

/** For read-only text: navigable by keyboard. */
export const reading: Extension = keymap.of([...defaultKeymap, ...foldKeymap]);

const grammars: Record<Language, () => Extension> = {
  text: () => [],
  json: () => [foldGutter(), bracketMatching(), forAnyDepth(jsonLanguage)],
  yaml: () => [foldGutter(), forAnyDepth(yamlLanguage)],
  xml: () => [foldGutter(), forAnyDepth(xmlLanguage)],
  toml: () => StreamLanguage.define(toml),
  properties: () => StreamLanguage.define(properties),
};

/** The parser of YAML makes typing stutter in a longer text, which therefore has no colours. Characters. */
const LONGEST_YAML = 300_000;

/** What an editor needs for a text of that language and length. */
export function languageOf(language: EditorLanguage, length: number): Extension {
  if (language === 'hex') return hexFrame;
  const grammar = language === 'yaml' && length > LONGEST_YAML ? [] : grammars[language]();
  return [lineNumbers(), grammar, unixTimes, EditorView.lineWrapping];
}
