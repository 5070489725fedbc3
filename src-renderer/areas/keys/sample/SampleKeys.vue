<script setup lang="ts">
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import type { SampleKeys } from './sample-keys';

/** Says where the sample keys are, and removes them. */
const { sample } = defineProps<{ sample: SampleKeys }>();
</script>

<template>
  <p
    v-if="sample.isThere.value"
    class="flex shrink-0 items-center gap-2 border-t border-line px-3 py-1 text-xs text-ink-muted"
    role="status"
  >
    <span class="min-w-0 truncate">{{ sample.text.value }}</span>
    <UiButton class="ml-auto" size="sm" variant="ghost" :busy="sample.busy.value" @click="sample.remove">
      {{ t('keys.sample.remove') }}
    </UiButton>
  </p>
</template>
