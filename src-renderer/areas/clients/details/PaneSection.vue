<script setup lang="ts">
import { MAX_DETAILS } from '@shared/contract/clients';
import { t } from '../../../i18n/text';

/** A list in a client's details. The slot has its `count` items. */
const { title, count } = defineProps<{ title: string; count: number }>();
</script>

<template>
  <div>
    <h3 class="mb-1 font-medium">{{ title }}</h3>
    <ul v-if="count > 0" class="flex flex-col gap-1" :aria-label="title">
      <slot />
    </ul>
    <p v-else class="text-ink-muted">{{ t('clients.details.none') }}</p>
    <p v-if="count >= MAX_DETAILS" class="mt-1 text-xs text-ink-muted">
      {{ t('clients.details.first', { n: MAX_DETAILS }) }}
    </p>
  </div>
</template>
