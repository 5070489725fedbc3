<script setup lang="ts">
import { writeRefusal } from '../../../connection/refusal';
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import type { SampleKeys } from './sample-keys';

/** Says where the sample keys are, and removes them. */
const { sample } = defineProps<{ sample: SampleKeys }>();
</script>

<template>
  <p
    v-if="sample.isThere.value"
    class="flex shrink-0 items-center gap-x-2 border-t border-line px-3 py-1 text-xs text-ink-muted"
    :class="{ 'flex-wrap justify-end': sample.isCutShort.value }"
    role="status"
  >
    <span class="mr-auto min-w-0 truncate" :class="{ 'w-full': sample.isCutShort.value }">{{
      sample.text.value
    }}</span>
    <UiButton
      v-if="sample.isCutShort.value"
      size="sm"
      variant="ghost"
      :refusal="writeRefusal()"
      @click="sample.putRest"
    >
      {{ t('keys.sample.putRest') }}
    </UiButton>
    <UiButton
      size="sm"
      variant="ghost"
      :busy="sample.busy.value"
      :refusal="writeRefusal()"
      @click="sample.remove"
    >
      {{ t('keys.sample.remove') }}
    </UiButton>
  </p>
</template>
