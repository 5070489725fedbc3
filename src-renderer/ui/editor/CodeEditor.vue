<script setup lang="ts">
import {
  Compartment,
  EditorState,
  type Extension,
  StateEffect,
  Transaction,
  type TransactionSpec,
} from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { onBeforeUnmount, onMounted, useTemplateRef, watch } from 'vue';
import type { Assistant } from './assistant';
import { useEditorPhrases } from './phrases';
import { basics, editing, type EditorLanguage, languageOf, reading } from './setup';
import { Typing } from './typing';

/** The editor behind `UiCodeEditor`: a separate chunk, so that a window without an editor need not load it. */
const { language, readonly, label, invalid, describedBy, id, assistant, origin, takePaste } = defineProps<{
  language: EditorLanguage;
  readonly: boolean;
  label: string;
  invalid: boolean;
  describedBy: string | undefined;
  id: string | undefined;
  assistant?: Assistant | undefined;
  origin?: string | undefined;
  takePaste?: ((pasted: string) => boolean) | undefined;
}>();
const text = defineModel<string>({ required: true });
const host = useTemplateRef<HTMLElement>('host');
const phrases = useEditorPhrases();

const languagePart = new Compartment();
const accessPart = new Compartment();
const attributesPart = new Compartment();

const setLanguage = () => languagePart.reconfigure(languageOf(language, text.value.length));
function access(): Extension {
  return readonly ? [EditorState.readOnly.of(true), reading] : editing;
}
function attributes(): Extension {
  const shown: Record<string, string> = { 'aria-label': label, spellcheck: 'false', tabindex: '0' };
  if (id !== undefined) shown['id'] = id;
  if (invalid) shown['aria-invalid'] = 'true';
  if (readonly) shown['aria-readonly'] = 'true';
  if (describedBy !== undefined) shown['aria-describedby'] = describedBy;
  return EditorView.contentAttributes.of(shown);
}

let view: EditorView | null = null;
/** The last text emitted or received: comparing with it is free, while converting the document to text is not. */
let known = '';
const typing = new Typing(() => {
  if (view) text.value = known = view.state.doc.sliceString(0);
});
/** Whatever can use the text, a shortcut or a button, gets all that was typed. */
const leaving = {
  focusout: typing.flush,
  pointerleave: typing.flush,
  keydown: ({ ctrlKey, metaKey, altKey, key }: KeyboardEvent) => {
    if (ctrlKey || metaKey || altKey || key === 'Escape') typing.flush();
  },
};

function paste({ clipboardData }: ClipboardEvent, { state }: EditorView): boolean {
  const { from, to } = state.selection.main;
  if (!takePaste || readonly || to - from < state.doc.length) return false;
  typing.flush();
  return takePaste(clipboardData?.getData('text/plain') ?? '');
}

onMounted(() => {
  if (!host.value) return;
  view = new EditorView({
    parent: host.value,
    state: EditorState.create({
      extensions: [
        basics(phrases),
        accessPart.of(access()),
        // CodeMirror must know from the start whether lines wrap.
        languagePart.of(languageOf(language === 'hex' ? 'hex' : 'text', 0)),
        attributesPart.of(attributes()),
        EditorView.domEventHandlers({ paste }),
        EditorView.updateListener.of((update) => {
          if (!update.docChanged || update.transactions.every((each) => each.annotation(Transaction.remote)))
            return;
          typing.changed(update.state.doc.length);
        }),
      ],
    }),
  });
  // Not with the state: CodeMirror would first draw the whole of a long line, for which a browser may need minutes.
  // The grammar comes with the text, so that only its start is parsed at once.
  view.dispatch(replaceWith(text.value), {
    effects: setLanguage(),
    annotations: Transaction.addToHistory.of(false),
  });
});
onMounted(async () => {
  if (!assistant) return;
  const { assistedYaml } = await import('./assisted-yaml');
  view?.dispatch({ effects: StateEffect.appendConfig.of(assistedYaml(assistant)) });
});
onBeforeUnmount(() => {
  typing.flush();
  view?.destroy();
});

/** Marks the change as remote, so that it is not read back: to join the lines of a large value takes long. */
function replaceWith(next: string): TransactionSpec {
  known = next;
  return {
    changes: { from: 0, to: view?.state.doc.length ?? 0, insert: next },
    annotations: Transaction.remote.of(true),
  };
}
watch([text, () => origin], ([next, from], [, fromBefore]) => {
  if (next === known) return;
  const isForeign = from !== fromBefore;
  // CodeMirror forgets its history when that extension is taken out.
  if (isForeign) view?.dispatch({ effects: accessPart.reconfigure([]) });
  view?.dispatch(replaceWith(next));
  if (isForeign) view?.dispatch({ effects: accessPart.reconfigure(access()) });
});
watch(
  () => language,
  () => view?.dispatch({ effects: setLanguage() }),
);
watch(
  () => readonly,
  () => view?.dispatch({ effects: accessPart.reconfigure(access()) }),
);
watch(
  () => [label, invalid, readonly, describedBy, id],
  () => view?.dispatch({ effects: attributesPart.reconfigure(attributes()) }),
);

defineExpose({ focus: () => view?.focus() });
</script>

<template>
  <!-- Contained, so that a change beside it does not lay out a long line again. -->
  <div ref="host" class="h-full min-h-0 overflow-hidden [contain:strict]" v-on="leaving"></div>
</template>
