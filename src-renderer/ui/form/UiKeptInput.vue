<script setup lang="ts">
import { t } from '../../i18n/text';
import UiButton from '../buttons/UiButton.vue';

/** Says that a form shows what the user typed earlier, and offers to clear it. */
const emit = defineEmits<{ clear: [] }>();
</script>

<template>
  <div class="flex items-center gap-2 text-sm text-ink-muted" role="status">
    {{ t('ui.kept.isBack') }}
    <UiButton size="sm" variant="ghost" @click="emit('clear')">{{ t('ui.kept.clear') }}</UiButton>
  </div>
</template>
