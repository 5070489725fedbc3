<script setup lang="ts">
import { inAscii } from '@shared/visible-text';
import { computed, ref, useTemplateRef, watch } from 'vue';
import { t } from '../../i18n/text';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiDialog from '../../ui/overlays/UiDialog.vue';
import { shortened } from '../../words/format';
import { useTerminals } from './open-terminals';

/** Asks before a text is pasted that may run at once or be cut, and shows its start. */
const { wishes } = useTerminals();
/** Characters. */
const SHOWN = 2000;
const open = computed({
  get: () => wishes.paste !== null,
  set: (on) => {
    if (!on) wishes.paste = null;
  },
});
const risk = computed(() => wishes.paste?.risk ?? 'lines');
const text = computed(() => wishes.paste?.text ?? '');
/** Written in ASCII: other characters can look like a blank or a quote, or reorder a line, so that a command reads as a comment. */
const start = computed(() => inAscii(shortened(text.value, SHOWN).replaceAll(/\r\n?/g, '\n')));

/** Measured, because any kind of blank can push a command out of view. */
const isClipped = ref(false);
watch(useTemplateRef<HTMLElement>('lines'), (lines, _, onCleanup) => {
  isClipped.value = false;
  if (!lines) return;
  // Rounding can clip a fraction of a pixel.
  const threshold = 0.99;
  const observer = new IntersectionObserver(
    (entries) => {
      isClipped.value ||= entries.some(({ intersectionRatio }) => intersectionRatio < threshold);
    },
    { threshold },
  );
  observer.observe(lines);
  onCleanup(() => observer.disconnect());
});

function paste(): void {
  wishes.paste?.send();
  open.value = false;
}
</script>

<template>
  <UiDialog v-model:open="open" size="sm" :title="t(`terminal.paste.${risk}.title`)">
    <p>{{ t(`terminal.paste.${risk}.text`) }}</p>
    <p v-if="isClipped || text.length > SHOWN" class="mt-2 font-medium text-warn">
      {{ t('terminal.paste.cut', {}, text.length) }}
    </p>
    <div class="mt-2 max-h-32 overflow-y-auto">
      <p ref="lines" class="min-w-min font-mono text-xs wrap-anywhere whitespace-pre-wrap select-text">
        {{ start }}
      </p>
    </div>
    <template #footer>
      <UiButton @click="open = false">{{ t('ui.cancel') }}</UiButton>
      <UiButton variant="primary" @click="paste">{{ t('terminal.paste.submit') }}</UiButton>
    </template>
  </UiDialog>
</template>
