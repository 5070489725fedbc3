import { defaultKeymap, indentLess, indentMore, indentSelection, toggleComment } from '@codemirror/commands';
import { type Command, type KeyBinding, showDialog } from '@codemirror/view';
import { t } from '../../i18n/text';

/** A large JSON value has hundreds of thousands of lines, and indenting 490,000 blocks the window for 12 s. */
const MAX_LINES = 10_000;
const FOR_EACH_LINE: readonly Command[] = [indentLess, indentMore, toggleComment];

/** CodeMirror's default keys, with a limit on the commands that change each line. Reindenting is left out: 77 kB of YAML take over a minute. */
export const limitedKeymap: readonly KeyBinding[] = defaultKeymap
  .filter(({ run }) => run !== indentSelection)
  .map(withLineLimit);

function withLineLimit(binding: KeyBinding): KeyBinding {
  const { run } = binding;
  if (!run || !FOR_EACH_LINE.includes(run)) return binding;
  const limited: Command = (view) => {
    const { doc, selection, readOnly } = view.state;
    const lines = doc.lineAt(selection.main.to).number - doc.lineAt(selection.main.from).number + 1;
    if (readOnly || lines <= MAX_LINES) return run(view);
    const label = t('ui.editor.tooManyLines', {}, MAX_LINES);
    showDialog(view, { label, submitLabel: t('ui.editor.close'), focus: true });
    return true;
  };
  return { ...binding, run: limited };
}
