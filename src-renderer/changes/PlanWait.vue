<script setup lang="ts">
import { SearchX } from '@lucide/vue';
import { computed } from 'vue';
import { t } from '../i18n/text';
import UiButton from '../ui/buttons/UiButton.vue';
import UiEmpty from '../ui/UiEmpty.vue';
import UiFailure from '../ui/UiFailure.vue';
import UiProgress from '../ui/UiProgress.vue';
import { formatNumber } from '../words/format';

/** What the review shows while it has no rows: how far the plan has come, why it failed, or that it found no keys. */
const { planning, error, isEmpty } = defineProps<{
  planning: { readonly read: number; readonly total: number | null } | null;
  error: unknown;
  isEmpty: boolean;
}>();
const emit = defineEmits<{ again: [] }>();

const text = computed(() => {
  const { read = 0, total = null } = planning ?? {};
  if (total === null) return t('changes.review.reading', {}, read);
  return t('changes.review.readingOf', { n: formatNumber(read), total: formatNumber(total) });
});
</script>

<template>
  <div class="min-h-0 flex-1">
    <UiFailure v-if="error" :error="error">
      <template #actions>
        <UiButton size="sm" @click="emit('again')">{{ t('changes.review.retry') }}</UiButton>
      </template>
    </UiFailure>
    <UiEmpty v-else-if="isEmpty" :icon="SearchX" :title="t('changes.review.empty')" />
    <!-- Most plans are ready at once, and a bar that flashes up would only distract. -->
    <div
      v-else
      class="mx-auto flex h-full w-72 animate-[fade-in_120ms_300ms_both] flex-col justify-center gap-2"
    >
      <UiProgress
        :value="planning?.total ? planning.read : null"
        :max="planning?.total ?? 1"
        :label="t('changes.review.reading', {}, 0)"
      />
      <p class="text-center text-sm text-ink-muted">{{ text }}</p>
    </div>
  </div>
</template>
