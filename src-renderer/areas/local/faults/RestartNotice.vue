<script setup lang="ts">
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiBanner from '../../../ui/UiBanner.vue';
import { useClusters } from '../state/clusters';

/** Tells why some nodes of the shown cluster need a restart, and offers it. Shows nothing without such nodes. */
const { nodes, tone, title, text } = defineProps<{
  nodes: readonly string[];
  tone: 'info' | 'warn';
  title: string;
  text: string;
}>();
const clusters = useClusters();
</script>

<template>
  <div v-if="clusters.current && nodes.length > 0" class="shrink-0 px-3 pt-3">
    <UiBanner :tone="tone" :title="title" :text="text">
      <template #actions>
        <UiButton
          size="sm"
          :busy="clusters.busy(`restart ${clusters.current.id}`)"
          @click="clusters.restartNodes(clusters.current.id, nodes)"
        >
          {{ t('local.restartNodes', {}, nodes.length) }}
        </UiButton>
      </template>
    </UiBanner>
  </div>
</template>
