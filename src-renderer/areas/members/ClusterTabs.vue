<script setup lang="ts">
import { computed } from 'vue';
import { t } from '../../i18n/text';
import { useAreas } from '../../navigation/area';
import { CLUSTER_TABS, clusterTabNamed, openClusterTab, shownClusterTab } from '../../navigation/cluster-tab';
import UiTabs from '../../ui/UiTabs.vue';

/** The tabs of a cluster: Overview, which is the slot, and those of other areas. Only the shown one is mounted. Slot `alarms`: the top of Storage. */
const added = useAreas()
  .flatMap(({ clusterTab }) => clusterTab ?? [])
  .sort((one, other) => CLUSTER_TABS.indexOf(one.id) - CLUSTER_TABS.indexOf(other.id));
const tabs = computed(() => [
  { id: 'overview', label: t('members.tabs.overview') },
  ...added.map(({ id, title }) => ({ id, label: t(title) })),
]);
</script>

<template>
  <UiTabs
    :model-value="shownClusterTab"
    :tabs="tabs"
    :label="t('members.tabs.label')"
    @update:model-value="openClusterTab(clusterTabNamed($event))"
  >
    <template #overview>
      <div class="flex h-full flex-col overflow-y-auto pt-2"><slot /></div>
    </template>
    <template v-for="{ id, component } in added" :key="id" #[id]>
      <div class="h-full overflow-y-auto">
        <div v-if="id === 'storage'" class="pt-3 empty:hidden"><slot name="alarms" /></div>
        <component :is="component" />
      </div>
    </template>
  </UiTabs>
</template>
