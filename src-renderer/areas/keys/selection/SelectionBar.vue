<script setup lang="ts">
import { X } from '@lucide/vue';
import { computed } from 'vue';
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiIconButton from '../../../ui/buttons/UiIconButton.vue';
import { formatNumber } from '../../../words/format';
import type { KeySelection, SelectionAction } from './selection';

/** Says how many keys are picked, and offers what can be done with them. */
const { selection, isPicking } = defineProps<{
  selection: KeySelection;
  /** Whether the rows of a range are still being read. */
  isPicking: boolean;
}>();
const emit = defineEmits<{ clear: [] }>();

const BUTTONS: readonly SelectionAction[] = ['remove', 'move', 'copy', 'export', 'lease'];
const text = computed(() => {
  const count = selection.count.value;
  if (isPicking || count === null) return t('selection.counting');
  return t('selection.count', { n: formatNumber(count) }, count);
});
</script>

<template>
  <!-- The key comes from the buttons inside. -->
  <!-- eslint-disable-next-line vuejs-accessibility/no-static-element-interactions -->
  <section
    class="flex shrink-0 flex-wrap items-center gap-1.5 border-t border-line-strong bg-raised px-3 py-1.5 shadow-[inset_2px_0_var(--accent)]"
    :aria-label="t('selection.label')"
    @keydown.esc="emit('clear')"
  >
    <p class="mr-1.5 min-w-28 text-sm font-medium tabular-nums" role="status">{{ text }}</p>
    <UiButton
      v-for="id in BUTTONS"
      :key="id"
      size="sm"
      :class="{ destroys: id === 'remove' }"
      :refusal="selection.disabledReason(id)"
      @click="selection.run(id)"
    >
      {{ t(`selection.button.${id}`) }}
    </UiButton>
    <UiIconButton class="ml-auto" size="sm" :icon="X" :label="t('selection.clear')" @click="emit('clear')" />
  </section>
</template>
