<script setup lang="ts">
import { computed } from 'vue';
import { t } from '../../../i18n/text';
import RestartNotice from './RestartNotice.vue';
import { needsDirectLinks } from '@shared/local/still-linked';
import { useClusters } from '../state/clusters';

/** Warns that web pages can write to the shown cluster, unless the user has chosen that with "Keep running". */
const clusters = useClusters();
const stillDirect = computed(() => {
  const { current } = clusters;
  // The switch restarts the nodes itself, if it can.
  if (!current || needsDirectLinks(current) || clusters.busy(`keep ${current.id}`)) return [];
  return current.nodes.filter(({ openToPages }) => openToPages !== null).map(({ name }) => name);
});
</script>

<template>
  <RestartNotice
    :nodes="stillDirect"
    tone="info"
    :title="t('local.openToPages.title', { name: clusters.current?.name ?? '' })"
    :text="t('local.openToPages.text', {}, stillDirect.length)"
  />
</template>
