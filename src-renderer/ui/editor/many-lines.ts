import { indentLess, indentMore, indentSelection, toggleComment } from '@codemirror/commands';
import { type Command, type KeyBinding, showDialog } from '@codemirror/view';
import { t } from '../../i18n/text';

/** Indenting 490,000 lines blocked a busy machine's window for 12 s. */
const MOST_LINES = 10_000;
const FOR_EACH_LINE: readonly Command[] = [indentLess, indentMore, indentSelection, toggleComment];

/** If a binding changes each selected line, this makes it refuse a selection of too many lines. */
export function withLineLimit(binding: KeyBinding): KeyBinding {
  const { run } = binding;
  if (!run || !FOR_EACH_LINE.includes(run)) return binding;
  const limited: Command = (view) => {
    const { doc, selection } = view.state;
    const { from, to } = selection.main;
    if (doc.lineAt(to).number - doc.lineAt(from).number < MOST_LINES) return run(view);
    const label = t('ui.editor.tooManyLines', {}, MOST_LINES);
    showDialog(view, { label, submitLabel: t('ui.editor.close'), focus: true });
    return true;
  };
  return { ...binding, run: limited };
}
