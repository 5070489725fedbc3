<script setup lang="ts">
import { computed } from 'vue';
import { formatList } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import RestartNotice from './RestartNotice.vue';
import { useClusters } from '../state/clusters';
import { stillLinked } from '@shared/local/still-linked';

/** Tells that the shown cluster is to keep running, but some of its nodes still need Quorate to reach each other. */
const clusters = useClusters();
const nodes = computed(() => {
  const { current } = clusters;
  // The switch restarts the nodes itself, if it can.
  return current && !clusters.busy(`keep ${current.id}`) ? stillLinked(current) : [];
});
</script>

<template>
  <RestartNotice
    :nodes="nodes"
    tone="warn"
    :title="t('local.stillLinked.title', { nodes: formatList(nodes) }, nodes.length)"
    :text="t('local.stillLinked.text', {}, nodes.length)"
  />
</template>
