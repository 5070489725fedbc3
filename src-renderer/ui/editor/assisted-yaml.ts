import { autocompletion, type CompletionContext } from '@codemirror/autocomplete';
import { yamlLanguage } from '@codemirror/lang-yaml';
import { linter } from '@codemirror/lint';
import type { Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { forAnyDepth } from './any-depth';
import type { Assistant } from './assistant';

const look = EditorView.theme({
  '.cm-tooltip': { background: 'var(--raised)', color: 'var(--ink)', border: '1px solid var(--line-strong)' },
  '.cm-tooltip-autocomplete ul li[aria-selected]': { background: 'var(--accent)', color: 'var(--on-accent)' },
  '.cm-lintRange-error': { backgroundImage: 'none', textDecoration: 'underline wavy var(--danger)' },
});

/** YAML with completion and with its errors underlined. A chunk of its own: few editors need it. */
export function assistedYaml(assistant: Assistant): Extension {
  const complete = (context: CompletionContext) => {
    const word = context.matchBefore(/\w[\w-]*/);
    if (!word && !context.explicit && !context.matchBefore(/[:-] /)) return null;
    const from = word?.from ?? context.pos;
    return {
      from,
      validFor: /^\w[\w-]*$/,
      options: assistant.complete(context.state.sliceDoc(0, from)).map((label) => ({ label })),
    };
  };
  const check = async ({ state }: EditorView) =>
    (await assistant.check(state.sliceDoc())).map((problem) => ({ ...problem, severity: 'error' as const }));
  return [
    forAnyDepth(yamlLanguage),
    autocompletion({
      override: [complete],
      icons: false,
      activateOnCompletion: ({ label }) => label.endsWith(' '),
    }),
    linter(check, { delay: 300 }),
    look,
  ];
}
