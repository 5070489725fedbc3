<script setup lang="ts">
import { t } from '../../../i18n/text';
import SecretsButton from '../../../values/SecretsButton.vue';

/** Says that a comparison hides secrets, and shows or hides them. */
defineProps<{ isMasked: boolean }>();
const emit = defineEmits<{ toggle: [] }>();
</script>

<template>
  <p class="flex items-center gap-2 text-sm text-ink-muted">
    <template v-if="isMasked">{{ t('values.maskedDiff') }}</template>
    <SecretsButton :is-masked="isMasked" @click="emit('toggle')" />
  </p>
</template>
