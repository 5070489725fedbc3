<script setup lang="ts">
import { AlignLeft } from '@lucide/vue';
import { MASK } from '@shared/values/secrets';
import { computed, nextTick, useId, useTemplateRef } from 'vue';
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiCodeEditor from '../../../ui/UiCodeEditor.vue';
import UiSegmented from '../../../ui/form/UiSegmented.vue';
import { copiedBytes } from '../../../values/copy';
import { formatted, useValueCheck } from './value-check';
import type { ValueMode, ValueText } from '../../../values/value-mode';

/**
 * Shows and edits a value as text, in a language or as hex. Escapes cannot be edited, and offer hex instead. Errors are shown
 * below. The slots add content to the start and the end of the bar, and below the editor.
 */
const { shown, mode, label, readonly, editorKey, revision, id, error, generated } = defineProps<{
  shown: ValueText;
  mode: ValueMode;
  /** Accessible name. */
  label: string;
  /** Whether editing is off altogether. */
  readonly?: boolean | undefined;
  /** Identifies the value: another one starts with an empty undo history. */
  editorKey: string;
  /** The mod revision that the text is based on. Undo never takes back the text of another one. */
  revision?: string | undefined;
  id?: string | undefined;
  /** Whether a format has written the text, which then has no other mode. */
  generated?: boolean | undefined;
  /** Why it was refused. */
  error?: string | null | undefined;
}>();
const emit = defineEmits<{
  mode: [mode: ValueMode];
  text: [text: string, by: 'typing' | 'format'];
  /** A value that this window copied was pasted over all of the text. These are its stored bytes. */
  paste: [value: Uint8Array];
}>();
const described = useId();
const editor = useTemplateRef<{ readonly focus: () => void }>('editor');

/** The language that was shown last keeps its place between text and hex. */
const language = computed<ValueMode>((last) => (mode === 'text' || mode === 'hex' ? (last ?? 'json') : mode));
const modes = computed(() =>
  (['text', language.value, 'hex'] as const).map((value) => ({
    value,
    label: t(`keys.value.modes.${value}`),
  })),
);
const check = useValueCheck(() => [shown, generated && mode !== 'json' ? 'text' : mode] as const);
/** A value that is hidden whole has no syntax to judge. */
const problem = computed(() => (readonly && shown.text === MASK ? null : check.value.problem));
/** Whether no typed text could produce the bytes. */
const isRendering = computed(() => shown.as === 'escaped' || shown.as === 'converted');
const describedBy = computed(
  () =>
    [problem.value ? described : '', error ? `${described}-error` : ''].filter(Boolean).join(' ') ||
    undefined,
);
const chosen = computed({
  get: () => mode,
  set: (name: string) => {
    const next = modes.value.find(({ value }) => value === name)?.value;
    if (next) emit('mode', next);
  },
});
const text = computed({ get: () => shown.text, set: (now) => emit('text', now, 'typing') });

async function format(): Promise<void> {
  const from = shown;
  editor.value?.focus();
  const next = await formatted(from, mode);
  if (next !== null && shown.text === from.text) emit('text', next, 'format');
}

function takePaste(pasted: string): boolean {
  const value = copiedBytes(pasted);
  if (!value) return false;
  emit('paste', value);
  // A value in another mode gets a new editor.
  void nextTick(() => editor.value?.focus());
  return true;
}
defineExpose({ focus: () => editor.value?.focus() });
</script>

<template>
  <div class="flex min-h-44 flex-1 flex-col gap-1.5">
    <div class="flex min-h-7 shrink-0 flex-wrap items-center gap-2">
      <UiSegmented
        v-if="!generated"
        v-model="chosen"
        :options="modes"
        :label="t('keys.value.mode')"
        :disabled="problem?.blocks ?? false"
      />
      <slot name="formats" />
      <UiButton
        v-if="check.laidOut !== null && !generated && !readonly"
        size="sm"
        variant="ghost"
        :icon="AlignLeft"
        :title="t('keys.value.formatHint')"
        @click="format"
      >
        {{ t('keys.value.format') }}
      </UiButton>
      <template v-if="isRendering">
        <p class="text-xs text-ink-muted">
          {{ t(shown.as === 'escaped' ? 'keys.value.escaped' : 'values.converted') }}
        </p>
        <UiButton v-if="!readonly" size="sm" variant="ghost" @click="emit('mode', 'hex')">
          {{ t('keys.value.editHex') }}
        </UiButton>
      </template>
      <div class="ml-auto flex items-center gap-1"><slot /></div>
    </div>
    <div class="min-h-0 flex-1">
      <UiCodeEditor
        :id="id"
        :key="`${editorKey} ${mode} ${isRendering}`"
        ref="editor"
        v-model="text"
        :language="mode"
        :origin="revision"
        :take-paste="takePaste"
        :label="label"
        :readonly="readonly || isRendering"
        :invalid="(problem?.blocks ?? false) || Boolean(error)"
        :described-by="describedBy"
      />
    </div>
    <p v-if="shown.as === 'formatted' && !generated" class="text-xs text-ink-muted">
      {{ t('keys.value.formatted') }}
    </p>
    <p v-else-if="shown.as === 'formatted-edit' && !generated" class="text-xs text-ink-muted" role="status">
      {{ t(problem && check.laidOut === null ? 'keys.value.reformatted' : 'values.keepsLayout') }}
    </p>
    <slot name="notes" />
    <p
      v-if="problem"
      :id="described"
      class="shrink-0 text-xs"
      :class="problem.blocks ? 'text-danger' : 'text-ink-muted'"
      role="status"
    >
      {{ t(problem.key, problem.named) }}
    </p>
    <p v-if="error" :id="`${described}-error`" class="shrink-0 text-xs text-danger" role="alert">
      {{ error }}
    </p>
  </div>
</template>
