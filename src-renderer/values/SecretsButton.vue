<script setup lang="ts">
import { Eye, EyeOff } from '@lucide/vue';
import { t } from '../i18n/text';
import UiButton from '../ui/buttons/UiButton.vue';

/** Shows the secrets of a view, or hides them again. */
defineProps<{ isMasked: boolean }>();
</script>

<template>
  <UiButton size="sm" :icon="isMasked ? Eye : EyeOff">
    {{ t(isMasked ? 'values.reveal' : 'values.hide') }}
  </UiButton>
</template>
