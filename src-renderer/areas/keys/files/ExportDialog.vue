<script setup lang="ts">
import { toText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { type ExportFormat, exportFormats, extensions, MAX_SEPARATOR } from '@shared/contract/key-formats';
import type { ConnectionSource } from '@shared/contract/sources';
import { computed, reactive, ref, useId, watch } from 'vue';
import { useAttempt } from '../../../actions/attempt';
import { exportToFile } from '../../../app/key-files';
import { useConnection } from '../../../connection/current';
import { t } from '../../../i18n/text';
import JobMeter from '../../../jobs/JobMeter.vue';
import { useJobs } from '../../../jobs/jobs';
import { troubleOf } from '../../../jobs/words';
import { engine } from '../../../rpc/engine';
import UiButton from '../../../ui/buttons/UiButton.vue';
import { choice } from '../../../ui/form/choice';
import UiField from '../../../ui/form/UiField.vue';
import UiRadios from '../../../ui/form/UiRadios.vue';
import UiSelect from '../../../ui/form/UiSelect.vue';
import UiTextInput from '../../../ui/form/UiTextInput.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import { withMarks } from '../../../values/key-text';
import { formatNumber, shortenedToEnd } from '../../../words/format';
import { useAnswer } from '../../../rpc/answer';

/** Asks for the format and about secrets, starts the export, and shows it until it is done. */
const { source } = defineProps<{ connection: ConnectionRef; source: ConnectionSource }>();
const open = defineModel<boolean>('open', { required: true });
const formId = useId();
const shown = useConnection();
const form = reactive<{ format: ExportFormat; separator: string; secrets: string }>({
  format: 'quorate',
  separator: '',
  secrets: 'mask',
});
const isNested = computed(() => form.format === 'yaml' || form.format === 'json');

const counted = useAnswer(
  () => ({ source }),
  (input, signal) => engine.sources.count(input, { signal }),
);
/** Looking for secrets reads every value, which would nearly double the time of a large export. So that one always asks. */
const MAX_CHECKED = 20_000;
const isLarge = computed(() => (counted.answer.value?.count ?? 0) > MAX_CHECKED);
const atRevision = computed(
  () => counted.answer.value && { ...source, revision: counted.answer.value.revision },
);
const secret = useAnswer(
  () => (atRevision.value && !isLarge.value ? { source: atRevision.value } : null),
  (input, signal) => engine.sources.findSecret(input, { signal }),
);
const asksAboutSecrets = computed(() => isLarge.value || Boolean(secret.answer.value ?? secret.error.value));
const isReady = computed(() => Boolean(counted.answer.value?.count) && !secret.isWaiting.value);

const description = computed(() => {
  if (!counted.answer.value) return counted.error.value ? undefined : t('transfer.export.counting');
  const { count, revision } = counted.answer.value;
  const what = source.selection ? 'selected' : source.prefix.length > 0 ? 'folder' : 'cluster';
  const prefix = withMarks(shortenedToEnd(toText(source.prefix)));
  return t(
    `transfer.export.${what}`,
    { n: formatNumber(count), prefix, revision: formatNumber(revision) },
    count,
  );
});
const secretsLabel = computed(() =>
  secret.answer.value
    ? t('transfer.secrets.found', { key: withMarks(shortenedToEnd(toText(secret.answer.value))) })
    : t('transfer.secrets.possible'),
);
const secretOptions = computed(() =>
  (['mask', 'include'] as const).map((value) => ({
    value,
    label: t(`transfer.secrets.${value}`),
    hint: t(`transfer.secrets.${value}Hint`),
  })),
);

function fileName(): string {
  const words = `${shown.name} ${toText(source.prefix)}`.match(/[\p{L}\p{N}_]+/gu) ?? ['keys'];
  const isMasked = asksAboutSecrets.value && form.secrets === 'mask';
  const isPartial = source.selection !== undefined || counted.answer.value?.isPartial;
  return `${words.join('-').slice(0, 60)}${isPartial ? '-partial' : ''}${isMasked ? '-masked' : ''}.${extensions[form.format]}`;
}

const jobs = useJobs();
const started = ref<string | null>(null);
const job = computed(() => jobs.find(started.value));
const isRunning = computed(
  () => started.value !== null && (job.value?.status.state ?? 'running') === 'running',
);
const { busy, error, attempt } = useAttempt();
watch(form, () => (error.value = null));

function submit(): Promise<void> {
  return attempt(async () => {
    if (!atRevision.value || !isReady.value || isRunning.value) return;
    const request = {
      source: atRevision.value,
      format: form.format,
      options: isNested.value && form.separator !== '' ? { separator: form.separator } : {},
      secrets: asksAboutSecrets.value && form.secrets === 'mask' ? ('mask' as const) : ('include' as const),
    };
    started.value = await exportToFile(request, fileName());
  });
}

watch(job, (now) => {
  if (!now || now.status.state === 'running') return;
  if (now.status.state === 'done') open.value = false;
  // The revision may have been compacted, so the next try takes a new one.
  else counted.again();
  if (now.status.state === 'failed') error.value = troubleOf(now.status.trouble);
  jobs.look([now.id]);
  started.value = null;
});
</script>

<template>
  <UiDialog v-model:open="open" :title="t('transfer.export.title')" :description="description">
    <form :id="formId" class="flex flex-col gap-3" novalidate @submit.prevent="submit">
      <p v-if="counted.answer.value?.isPartial" class="text-sm text-warn">
        {{ t('transfer.export.partial') }}
      </p>
      <UiField
        v-slot="{ id }"
        :label="t('transfer.formatLabel')"
        :hint="t(`transfer.export.hint.${form.format}`)"
      >
        <UiSelect
          :id="id"
          v-bind="choice(form, 'format', exportFormats, (format) => t(`transfer.format.${format}`))"
          :label="t('transfer.formatLabel')"
        />
      </UiField>
      <UiField v-if="isNested" v-slot="field" class="w-24" :label="t('transfer.options.separator')">
        <UiTextInput
          v-bind="field"
          v-model="form.separator"
          mono
          placeholder="/"
          :maxlength="MAX_SEPARATOR"
        />
      </UiField>
      <UiRadios
        v-if="asksAboutSecrets"
        v-model="form.secrets"
        class="wrap-anywhere"
        :label="secretsLabel"
        :options="secretOptions"
      />
      <p v-else-if="secret.isWaiting.value" class="text-xs text-ink-muted" role="status">
        {{ t('transfer.secrets.looking') }}
      </p>
      <UiFailure v-if="counted.error.value ?? error" :error="counted.error.value ?? error">
        <template v-if="counted.error.value" #actions>
          <UiButton size="sm" @click="counted.again">{{ t('transfer.export.again') }}</UiButton>
        </template>
      </UiFailure>
      <JobMeter v-if="job" :job="job" />
    </form>
    <template #footer>
      <UiButton v-if="job" class="mr-auto" @click="jobs.cancel(job.id)">{{
        t('transfer.export.stop')
      }}</UiButton>
      <UiButton @click="open = false">{{
        t(isRunning ? 'transfer.export.background' : 'ui.cancel')
      }}</UiButton>
      <UiButton variant="primary" type="submit" :form="formId" :disabled="!isReady" :busy="busy || isRunning">
        {{ t('transfer.export.submit') }}
      </UiButton>
    </template>
  </UiDialog>
</template>
