<script setup lang="ts">
import { backupName } from '@shared/backup-name';
import type { BackupTarget } from '@shared/contract/backups';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { computed, ref } from 'vue';
import { useAttempt } from '../../actions/attempt';
import ClusterLine from '../../connection/ClusterLine.vue';
import { connectionName } from '../../connection/connection-name';
import { t } from '../../i18n/text';
import JobProgress from '../../jobs/JobProgress.vue';
import { useJobs } from '../../jobs/jobs';
import { titleOf } from '../../jobs/words';
import { showConnection } from '../../navigation/show-connection';
import { engine, engineInfo } from '../../rpc/engine';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiRadios from '../../ui/form/UiRadios.vue';
import UiSwitch from '../../ui/form/UiSwitch.vue';
import { showToast } from '../../ui/overlays/toast';
import UiDialog from '../../ui/overlays/UiDialog.vue';
import UiFailure from '../../ui/UiFailure.vue';
import BackupContents from './BackupContents.vue';
import { useBackups } from './store';

/** Takes a backup, and shows its job until a toast says that it is done. The job goes on when the dialog is closed. */
const { connection } = defineProps<{ connection: ConnectionRef }>();
const emit = defineEmits<{ close: [] }>();
const backups = useBackups();
const jobs = useJobs();
const { busy, error, attempt, isClosed } = useAttempt();

const name = computed(() => connectionName(connection));
const isInBrowser = computed(() => engineInfo.value?.host === 'serve');
const where = ref('folder');
const places = computed(() => [
  { value: 'folder', label: t('backups.dialog.folder'), hint: backups.folder },
  { value: 'file', label: t('backups.dialog.file'), hint: t('backups.dialog.fileHint') },
]);
const wantsDownload = ref(false);

const jobId = ref<string | null>(null);
const job = computed(() => jobs.find(jobId.value));
/** A job that is done closes the dialog. */
const isRunning = computed(() => job.value?.status.state === 'running' || job.value?.status.state === 'done');

/** The system's dialog asks before it names a file that exists. */
async function chooseTarget(): Promise<BackupTarget | null> {
  if (where.value === 'folder') return { kind: 'folder' };
  const { path } = await engine.app.pickFile({ title: '', saveAs: backupName(name.value, new Date()) });
  return path === null ? null : { kind: 'path', path, existing: 'replace' };
}

async function deliver(id: string, downloads: boolean): Promise<void> {
  const ended = await jobs.endOf('backUp', id);
  if (ended.status.state !== 'done') return;
  const { backup, state } = ended.status.result;
  if (downloads) await backups.download(backup);
  showToast({
    tone: state === 'current' ? 'ok' : 'warn',
    title: titleOf(ended),
    text: t(state === 'current' ? 'backups.dialog.verified' : 'backups.unconfirmedText'),
    stays: state !== 'current',
    action: { label: t('backups.dialog.show'), run: showList },
  });
  if (!isClosed()) emit('close');
}

const start = () =>
  attempt(async () => {
    const target = await chooseTarget();
    if (!target) return;
    const started = await engine.backups.save({ connection, target });
    jobId.value = started.job;
    void deliver(started.job, wantsDownload.value);
  });

function showList(): void {
  showConnection(connection);
  backups.show();
}
</script>

<template>
  <UiDialog
    :open="true"
    :title="t('backups.dialog.title', { name })"
    :description="t('backups.dialog.text')"
    @update:open="emit('close')"
  >
    <div class="flex flex-col gap-3">
      <ClusterLine :connection="connection" />
      <BackupContents :connection="connection" />
      <template v-if="!isRunning">
        <UiRadios
          v-if="engineInfo?.canPickFiles"
          v-model="where"
          class="wrap-anywhere"
          :options="places"
          :label="t('backups.dialog.where')"
        />
        <p v-else class="wrap-anywhere">{{ t('backups.dialog.savedIn', { folder: backups.folder }) }}</p>
        <UiSwitch v-if="isInBrowser" v-model="wantsDownload" :label="t('backups.dialog.download')" />
      </template>
      <JobProgress v-if="job" :job="job" />
      <UiFailure v-if="error !== null" :error="error" />
    </div>
    <template #footer>
      <UiButton @click="emit('close')">{{ job ? t('ui.close') : t('ui.cancel') }}</UiButton>
      <UiButton variant="primary" :busy="busy || isRunning" in-background @click="start">
        {{ t('backups.dialog.submit') }}
      </UiButton>
    </template>
  </UiDialog>
</template>
