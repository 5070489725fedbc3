<script setup lang="ts">
import { Download } from '@lucide/vue';
import { reportFormats } from '@shared/contract/drills';
import { t } from '../../i18n/text';
import UiButton from '../../ui/buttons/UiButton.vue';
import { useDrills } from './store';

/** A button for each format of the drill's report. */
const drills = useDrills();
</script>

<template>
  <div class="flex flex-wrap gap-2">
    <UiButton
      v-for="format in reportFormats"
      :key="format"
      size="sm"
      :icon="Download"
      @click="drills.saveReport(format)"
      >{{ t(`drills.format.${format}`) }}</UiButton
    >
  </div>
</template>
