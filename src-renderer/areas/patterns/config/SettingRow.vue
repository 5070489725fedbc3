<script setup lang="ts">
import { Trash2, Undo2 } from '@lucide/vue';
import { isOfType, type Property, typeOf } from '@shared/patterns/config';
import { escapedOf } from '@shared/escaped-text';
import { SIGNS } from '@shared/values/signs';
import { computed, nextTick, ref, useId, useTemplateRef, watch } from 'vue';
import { following } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import PlaceLink from '../../../navigation/PlaceLink.vue';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiIconButton from '../../../ui/buttons/UiIconButton.vue';
import UiSegmented from '../../../ui/form/UiSegmented.vue';
import UiSelect from '../../../ui/form/UiSelect.vue';
import UiTextArea from '../../../ui/form/UiTextArea.vue';
import KeyText from '../../../values/KeyText.vue';
import { shortened } from '../../../words/format';
import { type ConfigEditor, MAX_VALUE_LENGTH } from './editor';
import { problemText } from './problem-text';
import { readingOf } from './reading';

/** One setting, with the control that suits its type. A type that was only guessed warns and forbids nothing. */
const { editor, name, property } = defineProps<{
  editor: ConfigEditor;
  name: string;
  property?: Property | undefined;
}>();

const id = useId();
const label = computed(() => shortened(name || editor.prefix));
const draft = computed(() => editor.draftOf(name));
const plain = computed(() => readingOf(editor.shown(name)).plain);
const text = computed({
  get: () => plain.value ?? '',
  set: (typed) => {
    isTyped.value = true;
    editor.set(name, escapedOf(typed));
  },
});
const savedText = computed(() => readingOf(editor.saved(name)).plain ?? '');
/** Another client's write does not replace the control while the user types in it. */
const original = computed(() => (draft.value ? draft.value.read : editor.saved(name)));
const type = computed(() => typeOf(readingOf(original.value).plain ?? '', property));
/** A browser's fields change carriage returns. They also hide characters that change how a value reads. */
const isEditable = computed(() => {
  if (plain.value === null || plain.value.includes('\r')) return false;
  if (draft.value && isTyped.value) return true;
  return (
    !plain.value.includes('\0') &&
    savedText.value.length <= MAX_VALUE_LENGTH &&
    savedText.value.search(SIGNS) < 0
  );
});
/** A field that the user types a password into stays until the edit ends, or the secrets are hidden again. */
const isTyped = ref(false);
watch(
  () => editor.isMasked,
  () => (isTyped.value = false),
);
watch(draft, (now) => (isTyped.value &&= now !== undefined));
const isMasked = computed(
  () => editor.isMasked && !isTyped.value && editor.maskedOf(editor.shown(name)) !== null,
);
const options = computed(() => {
  const choices = type.value === 'boolean' ? ['false', 'true'] : property?.enum?.map(String);
  return (
    choices &&
    [...new Set([...choices, ...(text.value === '' ? [] : [text.value])])].map((value) => ({
      value,
      label: shortened((editor.isMasked && editor.maskedOf(escapedOf(value))) || value),
    }))
  );
});
const problems = computed(() => editor.problemsOf(name).map(problemText));
const row = useTemplateRef<HTMLElement>('row');
watch(problems, ({ length }) => length > 0 && row.value?.scrollIntoView({ block: 'nearest' }), {
  flush: 'post',
});
/** The button goes away, so the row's first control takes the focus. */
function keepMine(): void {
  row.value?.querySelector<HTMLElement>('input, textarea, button, a')?.focus();
  if (draft.value) editor.keepMine(draft.value);
}
const hasLines = computed(() => type.value === 'json' || (savedText.value + text.value).includes('\n'));
/** Each field is a text area, so that a paste keeps its line breaks. While it has one line, Enter saves. */
function onEnter(event: KeyboardEvent): void {
  if (hasLines.value || event.isComposing) return;
  event.preventDefault();
  row.value?.closest('form')?.requestSubmit();
}
// A selected value stays selected when another client replaces it. Otherwise typing would append to theirs.
watch(savedText, async () => {
  const field = row.value?.querySelector<HTMLTextAreaElement>('textarea:focus');
  if (draft.value || !field || field.selectionEnd - field.selectionStart < field.value.length) return;
  await nextTick();
  field.select();
});
const leaseChange = computed(() => draft.value && editor.leaseChangeOf(draft.value));
const typeText = computed(() => t(`patterns.config.type.${type.value}`));
</script>

<template>
  <li
    ref="row"
    class="grid grid-cols-[minmax(0,2fr)_minmax(0,3fr)_auto] items-center gap-x-3 border-l-2 py-1 pr-2 pl-2.5"
    :class="draft ? 'border-accent' : 'border-transparent'"
  >
    <label :for="id" class="min-w-0">
      <span class="block truncate font-mono text-sm" :data-hint="label"
        ><KeyText :text="label" one-line
      /></span>
      <span class="block truncate text-xs text-ink-muted">{{
        shortened(property?.description ?? typeText)
      }}</span>
    </label>
    <p v-if="draft?.value === null" class="text-sm text-danger">{{ t('patterns.config.removed') }}</p>
    <PlaceLink
      v-else-if="!isEditable"
      area="keys"
      :parts="{ key: editor.prefix + name }"
      :title="t('keys.key.open')"
      >{{ t('patterns.config.inKeys') }}</PlaceLink
    >
    <UiSegmented
      v-else-if="options && type === 'boolean'"
      v-model="text"
      class="justify-self-start"
      :options="options"
      :label="label"
    />
    <UiSelect v-else-if="options" :id="id" v-model="text" :options="options" :label="label" />
    <p v-else-if="isMasked" class="truncate font-mono text-sm" :data-hint="t('patterns.config.masked')">
      {{ editor.briefly(editor.shown(name), 200) }}
    </p>
    <UiTextArea
      v-else
      :id="id"
      v-model="text"
      mono
      :invalid="problems.length > 0"
      :described-by="`${id}-notes`"
      :rows="hasLines ? 3 : 1"
      :class="{ 'resize-none! overflow-hidden whitespace-pre': !hasLines }"
      @keydown.enter.exact="onEnter"
    />
    <UiIconButton
      :icon="draft ? Undo2 : Trash2"
      :label="t(draft ? 'patterns.config.undo' : 'patterns.config.remove', { name: label })"
      :disabled="!draft && editor.saved(name) === null"
      @click="draft ? editor.undo(name) : editor.set(name, null)"
    />
    <div :id="`${id}-notes`" class="col-span-2 col-start-2 text-sm break-words">
      <p v-for="problem in problems" :key="problem" class="text-danger">{{ problem }}</p>
      <p v-if="draft && editor.isOvertaken(draft)" class="pt-1 text-warn">
        {{
          t(editor.isOfOtherHistory(draft) ? 'patterns.config.otherCluster' : 'patterns.config.theirs', {
            value: editor.briefly(editor.saved(name), 60, draft.read),
          })
        }}{{ leaseChange ? following(t(`patterns.config.${leaseChange}`)) : '' }}
        <UiButton size="sm" @click="keepMine">{{ t('patterns.config.keepMine') }}</UiButton>
      </p>
      <p v-else-if="draft && text.search(SIGNS) >= 0" class="text-warn">
        {{ t('patterns.config.invisible') }}
      </p>
      <p v-else-if="draft && draft.value !== null && !isOfType[type](text)" class="text-warn">
        {{ t('patterns.config.otherType', { type: typeText }) }}
      </p>
    </div>
  </li>
</template>
