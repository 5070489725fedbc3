<script setup lang="ts">
import { computed } from 'vue';
import { formatList } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiBanner from '../../../ui/UiBanner.vue';
import { useClusters } from '../state/clusters';
import { stillLinked } from './still-linked';

/** Tells that the shown cluster is to keep running, but some of its nodes still need Quorate to reach each other. */
const clusters = useClusters();
const nodes = computed(() => {
  const { current } = clusters;
  // The switch restarts the nodes itself, if it can.
  return current && !clusters.busy(`keep ${current.id}`) ? stillLinked(current) : [];
});
const busy = computed(() => clusters.busy(`restart ${clusters.current?.id ?? ''}`));

function restart(): void {
  if (clusters.current) void clusters.restartNodes(clusters.current.id, nodes.value);
}
</script>

<template>
  <div v-if="nodes.length > 0" class="shrink-0 px-3 pt-3">
    <UiBanner
      tone="warn"
      :title="t('local.stillLinked.title', { nodes: formatList(nodes) }, nodes.length)"
      :text="t('local.stillLinked.text', {}, nodes.length)"
    >
      <template #actions>
        <UiButton size="sm" :busy="busy" @click="restart">
          {{ t('local.stillLinked.restart', {}, nodes.length) }}
        </UiButton>
      </template>
    </UiBanner>
  </div>
</template>
