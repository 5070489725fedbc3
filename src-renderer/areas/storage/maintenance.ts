import { defineStore } from 'pinia';
import { computed, ref, watch } from 'vue';
import { useConnection } from '../../connection/current';
import { rolesRefusal, writeRefusal } from '../../connection/refusal';
import { t } from '../../i18n/text';
import { useHashComparison } from '../../members/hashes';
import { useMaintenanceJob } from '../../jobs/maintenance-job';
import { useNotice } from './notice';

/** What the Storage tab and the palette share: the open dialog, the job to show, the comparison of hashes, and why neither is possible. */
export const useMaintenance = defineStore('storage.maintenance', () => {
  const connection = useConnection();
  const latest = useMaintenanceJob();
  const dialog = ref<'compact' | 'defragment' | null>(null);
  // A dialog is about the cluster that was shown.
  watch(
    () => JSON.stringify(connection.ref),
    () => (dialog.value = null),
  );
  const { verdict, compare, isBusy } = useHashComparison();
  const refusal = computed(() => {
    const isRunning = latest.job?.status.state === 'running';
    return writeRefusal({ kind: 'root' }) ?? (isRunning ? t('failures.MAINTENANCE_RUNNING.what') : null);
  });
  const compareRefusal = computed(() => rolesRefusal({ kind: 'root' }));
  return { dialog, notice: useNotice(), refusal, verdict, compare, isComparing: isBusy, compareRefusal };
});
