<script setup lang="ts">
import { DEPTH_FACTOR, type Lookback } from '@shared/contract/history';
import { computed } from 'vue';
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import UiProgress from '../../../ui/UiProgress.vue';
import { formatNumber } from '../../../words/format';

/** How far a search of the past is. It offers to search further back, and to stop that. */
const { state, error } = defineProps<{ state: Lookback | null; error: unknown }>();
const depth = defineModel<number>('depth', { required: true });
const emit = defineEmits<{ retry: [] }>();

const progress = computed(() => {
  if (state?.reached === null) return null;
  if (!state?.span) return { value: null, max: 1, text: t('history.lookback.starting') };
  const [after, reached, newest] = [
    Number(state.span.after),
    Number(state.reached),
    Number(state.span.newest),
  ];
  const text = t('history.lookback.searching', {
    reached: formatNumber(reached),
    newest: formatNumber(newest),
  });
  return { value: reached > after ? reached - after : null, max: newest - after, text };
});
/** How many revisions the next depth covers. */
const further = computed(() => {
  if (!state?.span || !state.hasMore) return null;
  const { oldest, after, newest } = state.span;
  return Math.min((Number(newest) - Number(after)) * DEPTH_FACTOR, Number(newest) - Number(oldest));
});
</script>

<template>
  <UiFailure v-if="error" class="shrink-0" :error="error">
    <template #actions>
      <UiButton size="sm" @click="emit('retry')">{{ t('keys.key.retry') }}</UiButton>
    </template>
  </UiFailure>
  <div v-else class="flex min-h-6 shrink-0 items-center gap-2 text-xs text-ink-muted">
    <template v-if="progress">
      <div class="w-24 shrink-0">
        <UiProgress :value="progress.value" :max="progress.max" :label="progress.text" />
      </div>
      <p role="status">{{ progress.text }}</p>
      <UiButton v-if="depth > 0" size="sm" @click="depth = 0">{{ t('history.lookback.stop') }}</UiButton>
    </template>
    <template v-else>
      <slot />
      <template v-if="further !== null">
        <UiButton size="sm" class="shrink-0" @click="depth++">{{ t('history.lookback.further') }}</UiButton>
        <p>{{ t('history.lookback.cost', { n: formatNumber(further) }) }}</p>
      </template>
    </template>
  </div>
</template>
