import { t, type TextKey } from '../../i18n/text';

/** CodeMirror's own words, by its names for them, and ours. */
const names: Readonly<Record<string, TextKey>> = {
  close: 'ui.editor.close',
  'current match': 'ui.find.current',
  'on line': 'ui.find.onLine',
  'Go to line': 'ui.editor.goToLine',
  go: 'ui.editor.go',
  'folded code': 'ui.editor.folded',
  unfold: 'ui.editor.unfold',
  to: 'ui.editor.to',
  'Folded lines': 'ui.editor.foldedLines',
  'Unfolded lines': 'ui.editor.unfoldedLines',
  'Fold line': 'ui.editor.foldLine',
  'Unfold line': 'ui.editor.unfoldLine',
  'Selection deleted': 'ui.editor.selectionDeleted',
  '$ unchanged lines': 'ui.editor.unchangedLines',
};

const phrases: Record<string, string> = {};
// CodeMirror reads a phrase when it says it, so an open editor follows a switch of the language.
for (const [phrase, name] of Object.entries(names))
  Object.defineProperty(phrases, phrase, { get: () => t(name), enumerable: true });

/** CodeMirror's phrases in the user's language, for `EditorState.phrases`. */
export function useEditorPhrases(): Readonly<Record<string, string>> {
  return phrases;
}
