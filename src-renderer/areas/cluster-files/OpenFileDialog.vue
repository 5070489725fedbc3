<script setup lang="ts">
import { Download, Upload } from '@lucide/vue';
import type { ClusterFileRef } from '@shared/contract/cluster-files';
import { etcdOfVersion } from '@shared/local/etcd-of-version';
import { computed, onScopeDispose, reactive, ref, shallowRef, useId, watch } from 'vue';
import { useAttempt } from '../../actions/attempt';
import { pickKeyFile } from '../../app/key-files';
import PathField from '../../app/PathField.vue';
import { problemText } from '../../i18n/problem-text';
import { t } from '../../i18n/text';
import { showConnection } from '../../navigation/show-connection';
import { useAnswer } from '../../rpc/answer';
import { engine, engineInfo } from '../../rpc/engine';
import EtcdJob from '../../toolchain/EtcdJob.vue';
import { useToolchain } from '../../toolchain/toolchain';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiField from '../../ui/form/UiField.vue';
import UiPasswordInput from '../../ui/form/UiPasswordInput.vue';
import UiConfirm from '../../ui/overlays/UiConfirm.vue';
import UiDialog from '../../ui/overlays/UiDialog.vue';
import UiBanner from '../../ui/UiBanner.vue';
import UiFailure from '../../ui/UiFailure.vue';
import FileSummary from './FileSummary.vue';

/** Shows what a cluster file describes, and builds its cluster or shows the one it has. Closing it cancels a build. */
const emit = defineEmits<{ close: [] }>();
const form = useId();
const toolchain = useToolchain();
const { busy, error, attempt } = useAttempt();
const left = new AbortController();
onScopeDispose(() => left.abort());

const typed = ref('');
const file = shallowRef<ClusterFileRef | null>(null);
watch(typed, (text) => (file.value = /\.ya?ml\s*$/i.test(text) ? { path: text.trim() } : null), {
  flush: 'sync',
});
watch(file, () => (error.value = null));
const {
  answer,
  error: unread,
  isWaiting,
  again,
} = useAnswer(
  () => file.value,
  (input, signal) => engine.clusterFiles.read(input, { signal }),
);
const summary = computed(() => answer.value?.summary ?? null);
const built = computed(() => (summary.value && answer.value?.built[0]) ?? null);
const isRebuilding = ref(false);
const passwords = reactive(new Map<string, string>());
const lacksPassword = computed(() => summary.value?.variables.some((name) => !passwords.get(name)) ?? false);
/** The release to download, when no installed etcd has the file's version. */
const release = computed(() => {
  const chosen = summary.value && toolchain.state && etcdOfVersion(toolchain.state, summary.value.etcd);
  return chosen && 'download' in chosen ? chosen.download : null;
});
const canBuild = computed(() => !lacksPassword.value && release.value === null);
const step = computed(() => (!summary.value ? 'read' : built.value ? 'show' : 'build'));
const canSubmit = computed(
  () =>
    ({ read: typed.value.trim() !== '', build: canBuild.value, show: built.value?.state !== 'half-built' })[
      step.value
    ],
);

const upload = () =>
  attempt(async () => {
    const picked = await pickKeyFile(t('clusterFiles.open.title'));
    if (!picked) return;
    typed.value = '';
    file.value = { path: picked.path, uploadedAs: picked.name };
  });

function submit(): void {
  if (!canSubmit.value) return;
  if (step.value === 'read') file.value = { path: typed.value.trim() };
  else void open();
}

const open = (replaces?: string) =>
  attempt(async () => {
    if (!file.value) return;
    const order = { ...file.value, env: Object.fromEntries(passwords), replaces };
    const opened = await engine.clusterFiles
      .open(order, { signal: left.signal })
      .catch((failure: unknown) => {
        if (left.signal.aborted) return null;
        again();
        throw failure;
      });
    if (!opened) return;
    showConnection({ kind: 'local', cluster: opened.cluster });
    emit('close');
  });
</script>

<template>
  <UiDialog
    open
    size="md"
    :title="t('clusterFiles.open.title')"
    :description="t('clusterFiles.open.text')"
    @update:open="emit('close')"
  >
    <form :id="form" class="flex flex-col gap-3" novalidate @submit.prevent="submit">
      <PathField
        v-model="typed"
        :label="t('clusterFiles.open.file')"
        :hint="
          file?.uploadedAs
            ? t('clusterFiles.open.uploaded', { name: file.uploadedAs })
            : t('clusterFiles.open.fileHint')
        "
        placeholder="~/project/quorate.yaml"
      />
      <UiFailure v-if="unread" :error="unread" />
      <UiBanner v-else-if="answer && !summary" tone="danger" :title="t('clusterFiles.open.problems')">
        <ul class="mt-1 flex flex-col gap-1 wrap-anywhere">
          <li v-for="(problem, index) in answer.problems" :key="index">{{ problemText(problem) }}</li>
        </ul>
      </UiBanner>
      <template v-if="summary">
        <FileSummary :summary="summary" />
        <UiField
          v-for="name in summary.variables"
          :key="name"
          v-slot="field"
          :label="t('clusterFiles.open.password', { name })"
        >
          <UiPasswordInput
            v-bind="field"
            :model-value="passwords.get(name) ?? ''"
            @update:model-value="passwords.set(name, $event)"
          />
        </UiField>
        <UiBanner
          v-if="built"
          :tone="built.state === 'current' ? 'info' : 'warn'"
          :title="t(`clusterFiles.open.built.${built.state}`, built)"
        >
          <template #actions>
            <UiButton size="sm" :disabled="busy || !canBuild" @click="isRebuilding = true">{{
              t('clusterFiles.rebuild.action')
            }}</UiButton>
          </template>
        </UiBanner>
        <template v-if="release">
          <UiBanner
            v-if="!toolchain.installing"
            tone="info"
            :title="t('failures.ETCD_MISSING.versioned', { version: summary.etcd ?? release })"
          >
            <template #actions>
              <UiButton size="sm" :icon="Download" @click="toolchain.download(release)">{{
                t('clusterFiles.open.download', { version: release })
              }}</UiButton>
            </template>
          </UiBanner>
          <EtcdJob v-if="toolchain.job" :job="toolchain.job" />
          <UiFailure v-if="toolchain.refused" :error="toolchain.refused" />
        </template>
      </template>
      <UiFailure v-if="error" :error="error" />
    </form>
    <UiConfirm
      v-if="built"
      v-model:open="isRebuilding"
      :title="t('clusterFiles.rebuild.title', built)"
      :text="t('clusterFiles.rebuild.text')"
      :submit="t('clusterFiles.rebuild.submit')"
      @confirm="open(built.cluster)"
    />
    <template #footer>
      <UiButton
        v-if="!engineInfo?.canPickFiles"
        class="mr-auto"
        :icon="Upload"
        :disabled="busy"
        @click="upload"
        >{{ t('snapshots.open.upload') }}</UiButton
      >
      <UiButton @click="emit('close')">{{ t('ui.cancel') }}</UiButton>
      <UiButton variant="primary" type="submit" :form="form" :busy="busy || isWaiting" :disabled="!canSubmit">
        {{ t(`clusterFiles.open.submit.${step}`) }}
      </UiButton>
    </template>
  </UiDialog>
</template>
