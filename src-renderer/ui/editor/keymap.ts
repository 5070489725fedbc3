import {
  copyLineDown,
  copyLineUp,
  cursorGroupLeft,
  cursorGroupRight,
  defaultKeymap,
  indentLess,
  indentMore,
  indentSelection,
  toggleComment,
} from '@codemirror/commands';
import { CharCategory, EditorSelection, type EditorState } from '@codemirror/state';
import { type Command, type KeyBinding, showDialog } from '@codemirror/view';
import { t } from '../../i18n/text';

/** Indenting 490,000 lines blocked a busy machine's window for 12 s. */
const MOST_LINES = 10_000;
const FOR_EACH_LINE: readonly Command[] = [indentLess, indentMore, toggleComment];
/** The browser lays out all of a duplicated line at once: 27 s for 1.3 million tabs. Characters. */
const MOST_DUPLICATED = 100_000;
const DUPLICATING: readonly Command[] = [copyLineUp, copyLineDown];
/** A move by word is quadratic in the blank lines that it crosses: 9 s for 100,000. */
const MOST_CROSSED = 1000;

/**
 * CodeMirror's default keys, limited so that no value freezes the window. Reindenting is left out: it froze the window for more
 * than a minute on 77 kB of YAML.
 */
export const limitedKeymap: readonly KeyBinding[] = defaultKeymap
  .filter(({ run }) => run !== indentSelection)
  .map(withWordLimit)
  .map(withLineLimit);

/** Why the selected lines are too much for a command; null when they are not. */
function refusalOf(command: Command, { doc, selection: { main } }: EditorState): string | null {
  const [first, last] = [doc.lineAt(main.from), doc.lineAt(main.to)];
  if (FOR_EACH_LINE.includes(command) && last.number - first.number >= MOST_LINES)
    return t('ui.editor.tooManyLines', {}, MOST_LINES);
  if (DUPLICATING.includes(command) && last.to - first.from > MOST_DUPLICATED)
    return t('ui.editor.tooLongToDuplicate', {}, MOST_DUPLICATED);
  return null;
}

function withLineLimit(binding: KeyBinding): KeyBinding {
  const { run } = binding;
  if (!run) return binding;
  const limited: Command = (view) => {
    const label = view.state.readOnly ? null : refusalOf(run, view.state);
    if (label === null) return run(view);
    showDialog(view, { label, submitLabel: t('ui.editor.close'), focus: true });
    return true;
  };
  return { ...binding, run: limited };
}

function withWordLimit(binding: KeyBinding): KeyBinding {
  if (binding.run !== cursorGroupLeft && binding.run !== cursorGroupRight) return binding;
  const forward = binding.run === cursorGroupRight;
  return { ...binding, run: byWord(forward, 'move'), shift: byWord(forward, 'select') };
}

/** Goes past white space and then past one word, or one run of punctuation. */
function byWord(forward: boolean, does: 'move' | 'select'): Command {
  return (view) => {
    const { main } = view.state.selection;
    if (does === 'move' && !main.empty) return (forward ? cursorGroupRight : cursorGroupLeft)(view);
    const kindOf = view.state.charCategorizer(main.head);
    const cursor = view.moveByChar(main, forward, (first) => {
      let [word, crossed] = [kindOf(first), 1];
      return (next) => {
        if (word !== CharCategory.Space) return kindOf(next) === word;
        word = kindOf(next);
        return next !== '\n' || crossed++ < MOST_CROSSED;
      };
    });
    const range =
      does === 'move'
        ? cursor
        : EditorSelection.range(main.anchor, cursor.head, undefined, cursor.bidiLevel ?? undefined);
    view.dispatch({ selection: EditorSelection.create([range]), scrollIntoView: true, userEvent: 'select' });
    return true;
  };
}
