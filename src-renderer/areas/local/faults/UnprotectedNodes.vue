<script setup lang="ts">
import { computed } from 'vue';
import { formatList } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiBanner from '../../../ui/UiBanner.vue';
import { useClusters } from '../state/clusters';

/** Offers to restart the nodes of the shown cluster that an earlier release left running. */
const clusters = useClusters();
const nodes = computed(() =>
  (clusters.current?.nodes ?? []).filter((node) => node.isUnprotected).map(({ name }) => name),
);
</script>

<template>
  <div v-if="clusters.current && nodes.length > 0" class="shrink-0 px-3 pt-3">
    <UiBanner
      tone="warn"
      :title="t('local.unprotected.title', { nodes: formatList(nodes) })"
      :text="t('local.unprotected.text', {}, nodes.length)"
    >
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
