<script setup lang="ts">
import { computed } from 'vue';
import { t } from '../../i18n/text';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiDialog from '../../ui/overlays/UiDialog.vue';
import { shortened } from '../../words/format';
import { useTerminals } from './open-terminals';

/** Asks before a text is pasted that may run at once or be cut, and shows its start. */
const { wishes } = useTerminals();
const SHOWN = { characters: 600, lines: 10 };
const open = computed({
  get: () => wishes.paste !== null,
  set: (on) => {
    if (!on) wishes.paste = null;
  },
});
const risk = computed(() => wishes.paste?.risk ?? 'lines');
const text = computed(() => wishes.paste?.text ?? '');
/** It has no scroll bar of its own, so blanks cannot push a command out of sight without the warning. */
const preview = computed(() => {
  const lines = shortened(text.value, SHOWN.characters)
    .trimEnd()
    .split(/\r\n?|\n/);
  const isCut = text.value.length > SHOWN.characters || lines.length > SHOWN.lines;
  return { start: lines.slice(0, SHOWN.lines).join('\n'), isCut };
});

function paste(): void {
  wishes.paste?.send();
  open.value = false;
}
</script>

<template>
  <UiDialog v-model:open="open" size="sm" :title="t(`terminal.paste.${risk}.title`)">
    <p>{{ t(`terminal.paste.${risk}.text`) }}</p>
    <p v-if="preview.isCut" class="mt-2 font-medium text-warn">
      {{ t('terminal.paste.cut', {}, text.length) }}
    </p>
    <p class="mt-2 font-mono text-xs wrap-anywhere whitespace-pre-wrap select-text">{{ preview.start }}</p>
    <template #footer>
      <UiButton @click="open = false">{{ t('ui.cancel') }}</UiButton>
      <UiButton variant="primary" @click="paste">{{ t('terminal.paste.submit') }}</UiButton>
    </template>
  </UiDialog>
</template>
