<script setup lang="ts">
import { defineAsyncComponent } from 'vue';
import { type Command, registerCommands } from '../../actions/commands';
import { useConnection } from '../../connection/current';
import { t } from '../../i18n/text';
import { useMaintenanceJob } from '../../jobs/maintenance-job';
import { openClusterTab } from '../../navigation/cluster-tab';
import { useMaintenance } from './maintenance';

/** The commands of the Storage tab, and the dialogs that they open from anywhere. */
const connection = useConnection();
const maintenance = useMaintenance();
const latest = useMaintenanceJob();
const dialogs = {
  compact: defineAsyncComponent(() => import('./CompactDialog.vue')),
  defragment: defineAsyncComponent(() => import('./DefragmentDialog.vue')),
};

registerCommands((): readonly Command[] => {
  const shared = {
    group: t('storage.title'),
    enabled: () => connection.ref !== null && !connection.snapshot,
  };
  return [
    { ...shared, id: 'storage.show', title: t('storage.show'), run: () => openClusterTab('storage') },
    ...(['compact', 'defragment'] as const).map((name) => ({
      ...shared,
      id: `storage.${name}`,
      title: t(`storage.${name}.command`),
      disabledReason: () => maintenance.refusal,
      run: () => (maintenance.dialog = name),
    })),
    {
      ...shared,
      id: 'storage.hashes',
      title: t('storage.hashes'),
      disabledReason: () => maintenance.compareRefusal,
      run: () => {
        openClusterTab('storage');
        maintenance.compare();
      },
    },
  ];
});

/** The tab shows the job. */
function started(job: string): void {
  latest.startedHere = job;
  maintenance.dialog = null;
  openClusterTab('storage');
}
</script>

<template>
  <component
    :is="dialogs[maintenance.dialog]"
    v-if="maintenance.dialog && connection.ref"
    :connection="connection.ref"
    @started="started"
    @close="maintenance.dialog = null"
  />
</template>
