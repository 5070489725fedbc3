<script setup lang="ts">
import { onMounted, useTemplateRef, watch } from 'vue';
import { t } from '../i18n/text';
import type { Assistant } from './editor/assistant';
import { CodeEditor } from './editor/lazy';
import type { EditorLanguage } from './editor/setup';
import { useDialogLock } from './buttons/dialog-lock';

/**
 * An editor for text in several languages, or for hex digits, that fills its container, with search (Ctrl+F inside it), undo and
 * line numbers. Keeps text exactly, whatever its line ends. Its code loads when the first editor is shown.
 */
const {
  language = 'text',
  readonly,
  label,
  invalid,
  describedBy,
  id,
  autofocus,
  assistant,
  origin,
  takePaste,
} = defineProps<{
  language?: EditorLanguage | undefined;
  readonly?: boolean | undefined;
  /** Accessible name. */
  label: string;
  invalid?: boolean | undefined;
  describedBy?: string | undefined;
  id?: string | undefined;
  autofocus?: boolean | undefined;
  /** Makes the text YAML, with completion and errors. */
  assistant?: Assistant | undefined;
  /** Names what the text is based on. Undo does not go back past a text that arrives with another origin. */
  origin?: string | undefined;
  /** Gets a paste that would replace the whole text. When it returns true, the editor leaves that paste to it. */
  takePaste?: ((pasted: string) => boolean) | undefined;
}>();
const text = defineModel<string>({ required: true });
const isLocked = useDialogLock();

const editor = useTemplateRef<{ readonly focus: () => void }>('editor');
/** Whether focus was requested before the code had loaded. */
let wanted = false;

function focus(): void {
  wanted = editor.value === null;
  editor.value?.focus();
}
watch(editor, (now) => {
  if (now && wanted) focus();
});
onMounted(() => {
  if (autofocus) focus();
});
defineExpose({ focus });
</script>

<template>
  <div
    class="field isolate h-full overflow-hidden p-0 select-text"
    :data-invalid="invalid || undefined"
    :class="readonly ? 'bg-canvas' : ''"
  >
    <CodeEditor
      :id="id"
      ref="editor"
      v-model="text"
      :language="language"
      :readonly="readonly || isLocked === true"
      :assistant="assistant"
      :origin="origin"
      :take-paste="takePaste"
      :label="label"
      :invalid="invalid ?? false"
      :described-by="describedBy"
    />
    <p v-if="!editor" class="p-2 text-sm text-ink-faint" role="status">{{ t('ui.editor.loading') }}</p>
  </div>
</template>
