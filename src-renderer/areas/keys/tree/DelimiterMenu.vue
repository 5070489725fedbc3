<script setup lang="ts">
import { computed, ref, useId, watch } from 'vue';
import { t } from '../../../i18n/text';
import type { MenuItem } from '../../../ui/overlays/menu';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import UiField from '../../../ui/form/UiField.vue';
import UiMenu from '../../../ui/overlays/UiMenu.vue';
import UiTextInput from '../../../ui/form/UiTextInput.vue';
import { useFirstField } from '../../../ui/form/first-field';
import { delimitersProblem, signsOf } from '../../../connection/delimiters';
import type { KeysView } from '../view/view';

/** Chooses how keys are grouped: the delimiters of folders, joined chains, and number order. */
const { view } = defineProps<{ view: KeysView }>();
const form = useId();
useFirstField();

const usual = ['/', '.', ':', '||', ''];
const chosen = computed(() => view.delimiter.value);
const isUsual = computed(() => usual.includes(chosen.value));
const shown = computed(() => chosen.value || t('keys.delimiter.none'));

const asking = ref(false);
const typed = ref('');
const tried = ref(false);
watch(asking, () => {
  typed.value = chosen.value;
  tried.value = false;
});
const error = computed(() => {
  const isEmpty = tried.value && signsOf(typed.value).length === 0;
  return isEmpty ? t('keys.delimiter.empty') : delimitersProblem(typed.value);
});

function confirm(): void {
  tried.value = true;
  if (error.value !== null) return;
  view.chooseDelimiter(signsOf(typed.value).join(' '));
  asking.value = false;
}

const items = computed<readonly MenuItem[]>(() => [
  ...usual.map((sign): MenuItem => ({
    kind: 'check',
    id: `sign ${sign}`,
    label: sign === '' ? t('keys.delimiter.flat') : t('keys.delimiter.endAt', { sign }),
    checked: chosen.value === sign,
    run: () => view.chooseDelimiter(sign),
  })),
  {
    kind: 'check',
    id: 'custom',
    label: isUsual.value ? t('keys.delimiter.custom') : t('keys.delimiter.customIs', { sign: chosen.value }),
    checked: !isUsual.value,
    run: () => (asking.value = true),
  },
  { kind: 'separator' },
  {
    kind: 'check',
    id: 'chains',
    label: t('keys.delimiter.joinChains'),
    hint: t('keys.delimiter.joinChainsHint'),
    checked: view.joinChains.isOn.value,
    disabled: chosen.value === '',
    run: () => view.joinChains.toggle(),
  },
  {
    kind: 'check',
    id: 'numbers',
    label: t('keys.delimiter.byNumber'),
    hint: t('keys.delimiter.byNumberHint'),
    checked: view.byNumber.isOn.value,
    run: () => view.byNumber.toggle(),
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
