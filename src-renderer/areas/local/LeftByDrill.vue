<script setup lang="ts">
import { computed } from 'vue';
import { t } from '../../i18n/text';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiBanner from '../../ui/UiBanner.vue';
import { useClusterActions } from './cluster-actions';
import { useClusters } from './state/clusters';

/** Names the clusters that drills left behind, whichever cluster is shown: their nodes may still run. */
const clusters = useClusters();
const actions = useClusterActions();
const left = computed(() => clusters.clusters.filter(({ leftByDrill }) => leftByDrill !== undefined));
</script>

<template>
  <div v-for="cluster in left" :key="cluster.id" class="shrink-0 px-3 pt-3">
    <UiBanner
      tone="info"
      :title="t('local.leftByDrill.title', { name: cluster.name, drill: cluster.leftByDrill ?? '' })"
      :text="t('local.leftByDrill.text')"
    >
      <template #actions>
        <UiButton size="sm" @click="actions.run('remove', cluster)">{{ t('local.header.delete') }}</UiButton>
        <UiButton size="sm" @click="actions.run('rename', cluster)">{{ t('local.header.rename') }}</UiButton>
      </template>
    </UiBanner>
  </div>
</template>
