<script setup lang="ts">
import { fromText } from '@shared/bytes';
import { computed, ref, useId, watch } from 'vue';
import { t, type TextKey } from '../../../i18n/text';
import type { MenuItem } from '../../../ui/overlays/menu';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import UiField from '../../../ui/form/UiField.vue';
import UiMenu from '../../../ui/overlays/UiMenu.vue';
import UiTextInput from '../../../ui/form/UiTextInput.vue';
import { useFirstField } from '../../../ui/form/first-field';
import type { KeysView } from '../state/view';

/** Chooses the delimiter of folders: a usual one, none, or a custom one. */
const { view } = defineProps<{ view: KeysView }>();
const form = useId();
useFirstField();

const usual: readonly (readonly [sign: string, label: TextKey])[] = [
  ['/', 'keys.delimiter.slash'],
  ['.', 'keys.delimiter.dot'],
  [':', 'keys.delimiter.colon'],
  ['', 'keys.delimiter.flat'],
];
const chosen = computed(() => view.delimiter.value);
const isUsual = computed(() => usual.some(([sign]) => sign === chosen.value));
const shown = computed(() => chosen.value || t('keys.delimiter.none'));

const asking = ref(false);
const typed = ref('');
const tried = ref(false);
watch(asking, () => {
  typed.value = isUsual.value ? '' : chosen.value;
  tried.value = false;
});
const error = computed(() => {
  const read = fromText(typed.value);
  if (!read.ok) return t('keys.create.escape', { found: read.found, position: read.at + 1 });
  return tried.value && typed.value === '' ? t('keys.delimiter.empty') : null;
});

function confirm(): void {
  tried.value = true;
  if (error.value !== null) return;
  view.chooseDelimiter(typed.value);
  asking.value = false;
}

const items = computed<readonly MenuItem[]>(() => [
  ...usual.map(([sign, label]): MenuItem => ({
    kind: 'check',
    id: `sign ${sign}`,
    label: t(label),
    checked: chosen.value === sign,
    run: () => view.chooseDelimiter(sign),
  })),
  { kind: 'separator' },
  {
    kind: 'check',
    id: 'custom',
    label: isUsual.value ? t('keys.delimiter.custom') : t('keys.delimiter.customIs', { sign: chosen.value }),
    checked: !isUsual.value,
    run: () => (asking.value = true),
  },
]);
</script>

<template>
  <UiMenu :label="t('keys.delimiter.title')" :items="items" align="end">
    <template #trigger>
      <UiButton
        variant="ghost"
        class="max-w-20 min-w-7 px-0! font-mono"
        :aria-label="t('keys.delimiter.label', { sign: shown })"
        :data-hint="t('keys.delimiter.label', { sign: shown })"
      >
        <span class="flex-1 truncate px-1.5 py-1" :class="chosen === '' ? 'font-sans text-sm' : ''">{{
          shown
        }}</span>
      </UiButton>
    </template>
  </UiMenu>
  <UiDialog
    v-model:open="asking"
    size="sm"
    :title="t('keys.delimiter.title')"
    :description="t('keys.delimiter.text')"
  >
    <form :id="form" @submit.prevent="confirm">
      <UiField
        v-slot="control"
        :label="t('keys.delimiter.field')"
        :hint="t('keys.delimiter.hint')"
        :error="error"
      >
        <UiTextInput ref="first" v-bind="control" v-model="typed" mono />
      </UiField>
    </form>
    <template #footer>
      <UiButton @click="asking = false">{{ t('ui.cancel') }}</UiButton>
      <UiButton variant="primary" type="submit" :form="form">{{ t('keys.delimiter.use') }}</UiButton>
    </template>
  </UiDialog>
</template>
