<script setup lang="ts">
import { ArrowDownToLine, Eraser, Pause, Play } from '@lucide/vue';
import { t } from '../../i18n/text';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiIconButton from '../../ui/buttons/UiIconButton.vue';
import UiToggle from '../../ui/buttons/UiToggle.vue';

/** Pause, Clear and Follow of a live log. The hints name what its rows are. */
const { paused, pauseHint, followHint } = defineProps<{
  paused: boolean;
  pauseHint: string;
  followHint: string;
}>();
const follows = defineModel<boolean>('follows', { required: true });
const emit = defineEmits<{ pause: []; clear: [] }>();
</script>

<template>
  <UiButton :data-hint="pauseHint" size="sm" :icon="paused ? Play : Pause" @click="emit('pause')">
    {{ t(paused ? 'watch.resume' : 'watch.pause') }}
  </UiButton>
  <UiIconButton :icon="Eraser" size="sm" :label="t('watch.clear')" @click="emit('clear')" />
  <UiToggle v-model="follows" :icon="ArrowDownToLine" :label="t('watch.follow')" :hint="followHint" />
</template>
