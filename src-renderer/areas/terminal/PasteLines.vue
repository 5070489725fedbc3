<script setup lang="ts">
import { computed } from 'vue';
import { t } from '../../i18n/text';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiDialog from '../../ui/overlays/UiDialog.vue';
import { formatNumber, shortened } from '../../words/format';
import { useTerminals } from './open-terminals';

/** Asks before a text is pasted that may run at once or be cut, and shows its start. */
const { wishes } = useTerminals();
/** Characters. */
const SHOWN = 2000;
/** It looks like a space, and is none. */
const BRAILLE_BLANK = '\u2800';
const open = computed({
  get: () => wishes.paste !== null,
  set: (on) => {
    if (!on) wishes.paste = null;
  },
});
const risk = computed(() => wishes.paste?.risk ?? 'lines');
/** Without empty lines and long gaps, which could push a command out of sight. */
const lines = computed(() =>
  (wishes.paste?.text ?? '')
    .replaceAll(BRAILLE_BLANK, '\\u2800')
    .split(/[\r\n]+/)
    .filter((line) => line.trim() !== ''),
);
const preview = computed(() => lines.value.join('\n').replaceAll(/[^\S\n]{16,}/g, ' … '));

function paste(): void {
  wishes.paste?.send();
  open.value = false;
}
</script>

<template>
  <UiDialog v-model:open="open" size="sm" :title="t(`terminal.paste.${risk}.title`)">
    <p>{{ t(`terminal.paste.${risk}.text`) }}</p>
    <p class="mt-2 max-h-32 overflow-y-auto font-mono text-xs wrap-anywhere whitespace-pre-wrap select-text">
      {{ shortened(preview, SHOWN) }}
    </p>
    <p class="mt-2 text-sm text-ink-muted">
      {{
        t('terminal.paste.size', { characters: formatNumber(wishes.paste?.text.length ?? 0) }, lines.length)
      }}
    </p>
    <p v-if="preview.length > SHOWN" class="text-sm text-warn">{{ t('terminal.paste.cut') }}</p>
    <template #footer>
      <UiButton @click="open = false">{{ t('ui.cancel') }}</UiButton>
      <UiButton variant="primary" @click="paste">{{ t('terminal.paste.submit') }}</UiButton>
    </template>
  </UiDialog>
</template>
