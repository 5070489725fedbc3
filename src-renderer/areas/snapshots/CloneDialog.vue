<script setup lang="ts">
import { createCluster, MAX_NAME_LENGTH } from '@shared/contract/local';
import type { CloneRequest } from '@shared/contract/snapshots';
import * as v from 'valibot';
import { computed, ref, useId } from 'vue';
import { useAttempt } from '../../actions/attempt';
import { namespaceOf, useConnection } from '../../connection/current';
import { t } from '../../i18n/text';
import JobProgress from '../../jobs/JobProgress.vue';
import { useJobs } from '../../jobs/jobs';
import { titleOf } from '../../jobs/words';
import { openPlace } from '../../navigation/open-place';
import { engine } from '../../rpc/engine';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiField from '../../ui/form/UiField.vue';
import UiSegmented from '../../ui/form/UiSegmented.vue';
import UiTextInput from '../../ui/form/UiTextInput.vue';
import { showToast } from '../../ui/overlays/toast';
import UiDialog from '../../ui/overlays/UiDialog.vue';
import UiFailure from '../../ui/UiFailure.vue';
import { cloneName } from './clone-name';

/** Asks for the name and size of a clone, and shows its job. The job goes on when the dialog is closed. */
const { source } = defineProps<{ source: CloneRequest['source'] }>();
const emit = defineEmits<{ close: [] }>();
const [form, all, jobs] = [useId(), useConnection(), useJobs()];
const { busy, error, attempt, isClosed } = useAttempt();

const original = 'connection' in source ? all.find(source.connection) : undefined;
const originalName = 'path' in source ? source.path.replace(/^.*[/\\]/, '') : (original?.name ?? '');
const namespace = original ? namespaceOf(original) : '';
const taken = all.connections.map((each) => each.name);
const name = ref(cloneName(originalName, taken));
const mistake = computed(() =>
  v.is(createCluster.entries.name, name.value)
    ? null
    : t('snapshots.clone.badName', { max: MAX_NAME_LENGTH }),
);
const size = ref('1');
const sizes = ['1', '3', '5'].map((value) => ({ value, label: value }));

const jobId = ref<string | null>(null);
const job = computed(() => jobs.find(jobId.value));

function submit(): Promise<void> {
  return attempt(async () => {
    if (mistake.value !== null) return;
    if (jobId.value !== null) void jobs.dismiss(jobId.value);
    const started = await engine.snapshots.clone({ source, name: name.value, size: Number(size.value) });
    jobId.value = started.job;
    const ended = await jobs.endOf('cloneToLocal', started.job);
    if (ended.status.state !== 'done') return;
    showToast({ tone: 'ok', title: titleOf(ended) });
    if (isClosed()) return;
    openPlace({
      area: 'members',
      connection: { kind: 'local', cluster: ended.status.result.cluster },
      parts: {},
    });
    emit('close');
  });
}
</script>

<template>
  <UiDialog
    open
    :title="t('snapshots.clone.title', { name: originalName })"
    :description="t('snapshots.clone.text')"
    @update:open="emit('close')"
  >
    <form :id="form" class="flex flex-col gap-3" novalidate @submit.prevent="submit">
      <UiField v-slot="field" :label="t('snapshots.clone.name')" :error="mistake">
        <UiTextInput v-bind="field" v-model="name" />
      </UiField>
      <div class="flex flex-col items-start gap-1">
        <span class="text-sm font-medium text-ink-muted" aria-hidden="true">{{
          t('snapshots.clone.size')
        }}</span>
        <UiSegmented v-model="size" :label="t('snapshots.clone.size')" :options="sizes" />
      </div>
      <p v-if="namespace" class="text-sm wrap-anywhere">
        {{ t('snapshots.clone.namespace', { namespace }) }}
      </p>
      <p class="text-sm text-ink-muted">{{ t('snapshots.clone.auth') }}</p>
      <JobProgress v-if="job" :job="job" />
      <UiFailure v-if="error" :error="error" />
    </form>
    <template #footer>
      <UiButton @click="emit('close')">{{ t(job ? 'ui.close' : 'ui.cancel') }}</UiButton>
      <UiButton variant="primary" type="submit" :form="form" :busy="busy">
        {{ t('snapshots.clone.submit') }}
      </UiButton>
    </template>
  </UiDialog>
</template>
