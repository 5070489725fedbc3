<script setup lang="ts">
import { type Cluster, quotaOf, type SnapshotFile } from '@shared/contract/local';
import { computed, onUnmounted, ref, shallowRef, watch } from 'vue';
import PathField from '../../../app/PathField.vue';
import { restoreRequest } from '../../../connection/backups';
import { t } from '../../../i18n/text';
import UnfinishedJobs from '../../../jobs/UnfinishedJobs.vue';
import { failureOf } from '../../../rpc/failure';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import UiDialogCancel from '../../../ui/overlays/UiDialogCancel.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import { formatNumber, formatBytes } from '../../../words/format';
import { useClusters } from '../state/clusters';
import { isRecovered } from '../state/recovered';
import { frozenDuringRecovery } from './frozen';
import DatabaseChoice from './DatabaseChoice.vue';
import RecoverySteps from './RecoverySteps.vue';

/** Begins a cluster anew with the data of a snapshot file, and tells first what is in it and what is lost. */
const { cluster, revision } = defineProps<{
  cluster: Cluster;
  /** The last revision that the cluster is known to have had; null for none. */
  revision: string | null;
}>();
const open = defineModel<boolean>('open', { required: true });
const clusters = useClusters();

const file = ref('');
/** What is in the file, once it was read. */
const found = shallowRef<SnapshotFile | null>(null);
const failed = shallowRef<unknown>(null);
/** Reading a large file takes minutes, so it is aborted when the dialog closes or the path changes. */
let reading = new AbortController();
watch(
  [open, file],
  () => {
    reading.abort();
    reading = new AbortController();
    found.value = null;
    failed.value = null;
  },
  { flush: 'sync' },
);
onUnmounted(() => reading.abort());

const isBusy = computed(() => clusters.busy(`member ${cluster.id}`));
const reached = frozenDuringRecovery(() => revision, isBusy);
const words = computed(() => {
  if (!found.value) return null;
  const { keys, size, etcd, raises, hasAuth, isDowngrading } = found.value;
  const named = { revision: formatNumber(found.value.revision) };
  const last = reached.value;
  const quota = quotaOf(cluster.tuning);
  const sizes = { size: formatBytes(size), quota: formatBytes(quota) };
  const isBehind = last !== null && BigInt(last) > BigInt(found.value.revision);
  return {
    holds:
      keys === null
        ? t('local.recovery.snapshot.uncounted', named)
        : t('local.recovery.snapshot.holds', { ...named, n: formatNumber(keys) }, keys),
    needs: etcd && t('local.recovery.snapshot.needs', { version: etcd }),
    lost: isBehind
      ? t('local.recovery.snapshot.lostUpTo', { last: formatNumber(last) })
      : t('local.recovery.snapshot.lost'),
    hasAuth:
      hasAuth && cluster.nodes.length > 1 && cluster.security !== 'mutual-tls'
        ? t('local.recovery.snapshot.hasAuth')
        : null,
    isDowngrading:
      isDowngrading && cluster.nodes.length > 1 ? t('local.recovery.snapshot.isDowngrading') : null,
    isTooLarge: size < quota ? null : t('local.recovery.snapshot.isTooLarge', sizes),
    // Raising the revision compacts the history. That rewrites pages, and the old ones count until a defragmentation.
    mayOutgrow:
      raises && size < quota && 2 * size >= quota ? t('local.recovery.snapshot.mayOutgrow', sizes) : null,
    goesBack: raises ? null : t('local.recovery.snapshot.goesBack', named),
  };
});
const isDone = computed(() => isRecovered(failed.value));

async function look(): Promise<void> {
  const { signal } = reading;
  failed.value = null;
  const outcome = await clusters.lookAtSnapshot(cluster.id, file.value.trim(), signal);
  if (signal.aborted) return;
  found.value = outcome.ok ? outcome.value : null;
  if (!outcome.ok) failed.value = outcome.error;
}
function choose(database: string): void {
  file.value = database;
  void look();
}
async function confirm(): Promise<void> {
  if (!found.value) return;
  failed.value = null;
  const outcome = await clusters.restore(cluster.id, file.value.trim(), found.value.fingerprint);
  if (!outcome.ok) failed.value = outcome.error;
  if (failureOf(failed.value)?.code === 'SNAPSHOT_CHANGED') found.value = null;
  if (failed.value === null) open.value = false;
}

watch(
  [open, restoreRequest],
  () => {
    const request = restoreRequest.value;
    if (!open.value || request?.cluster !== cluster.id) return;
    restoreRequest.value = null;
    choose(request.path);
  },
  { immediate: true },
);
</script>

<template>
  <UiDialog
    v-model:open="open"
    :title="t('local.recovery.snapshot.title', { name: cluster.name })"
    :description="t('local.recovery.snapshot.first')"
  >
    <form class="flex flex-col gap-3" @submit.prevent="look">
      <PathField
        v-if="!isDone"
        v-model="file"
        :label="t('local.recovery.snapshot.file')"
        :hint="t('local.recovery.snapshot.fileHint')"
        placeholder="/backups/snapshot.db"
      />
      <DatabaseChoice v-if="!isDone" :cluster="cluster" :file="file" :is-busy="isBusy" @choose="choose" />
      <template v-if="words && !isDone">
        <p class="font-medium">{{ words.holds }}</p>
        <p v-if="words.needs">{{ words.needs }}</p>
        <RecoverySteps
          :cluster="cluster"
          :begins="t('local.recovery.snapshot.begins')"
          :lost="words.lost"
          :busy="isBusy"
        >
          <p v-if="found?.hasChecksum === false">{{ t('local.recovery.snapshot.noChecksum') }}</p>
          <p v-if="words.hasAuth" class="text-warn">{{ words.hasAuth }}</p>
          <p v-if="found?.hasAlarm" class="text-warn">{{ t('local.recovery.snapshot.hasAlarm') }}</p>
          <p v-if="words.isTooLarge" class="text-warn">{{ words.isTooLarge }}</p>
          <p v-if="words.mayOutgrow" class="text-warn">{{ words.mayOutgrow }}</p>
          <p v-if="words.isDowngrading" class="text-warn">{{ words.isDowngrading }}</p>
          <p v-if="words.goesBack" class="text-warn">{{ words.goesBack }}</p>
        </RecoverySteps>
      </template>
      <UnfinishedJobs :keys="{ kind: 'local', cluster: cluster.id }" deletes />
      <UiFailure v-if="failed !== null" :error="failed" />
    </form>
    <template #footer>
      <UiDialogCancel :sent="isBusy" :ended="isDone" @leave="open = false" />
      <UiButton v-if="words && !isDone" variant="danger" :busy="isBusy" @click="confirm">
        {{ t('local.recovery.snapshot.submit') }}
      </UiButton>
      <UiButton
        v-else-if="!words"
        variant="primary"
        :busy="clusters.busy(`look ${cluster.id}`)"
        :disabled="file.trim() === ''"
        @click="look"
      >
        {{ t('local.recovery.snapshot.look') }}
      </UiButton>
    </template>
  </UiDialog>
</template>
