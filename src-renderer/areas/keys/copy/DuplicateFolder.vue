<script setup lang="ts">
import { startsWith, toText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { computed, ref, useId, useTemplateRef, watch } from 'vue';
import { isSameConnection } from '../../../connection/choice';
import { t } from '../../../i18n/text';
import JobProgress from '../../../jobs/JobProgress.vue';
import { useJobs } from '../../../jobs/jobs';
import WriteCancel from '../../../members/WriteCancel.vue';
import { useAttempt } from '../../../rpc/attempt';
import { engine } from '../../../rpc/engine';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import { announceFailure } from '../../../words/announce';
import { useTarget } from './target';
import TargetFields from './TargetFields.vue';

/** Starts the job that copies a folder to a prefix of any connection, and shows it. Remounted for each question. */
const { connection, prefix } = defineProps<{ connection: ConnectionRef; prefix: Uint8Array }>();
const open = defineModel<boolean>('open', { required: true });
const form = useId();
const from = { connection, path: prefix };
const { connection: to, text, place, mistake, confirm } = useTarget(from);
const { busy, error, attempt } = useAttempt(announceFailure);
const hint = computed(() => {
  const named = { from: toText(prefix), to: text.value };
  if (named.from === named.to) return '';
  const isInside =
    place.value && isSameConnection(to.value, connection) && startsWith(place.value.path, prefix);
  return t(isInside ? 'contents.duplicate.inside' : 'contents.duplicate.example', named);
});

const jobs = useJobs();
const started = ref<string | null>(null);
const job = computed(() => jobs.find(started.value));

function submit(): Promise<void> {
  return attempt(async () => {
    const target = started.value === null && (await confirm());
    if (target) started.value = (await engine.keys.contents.duplicate({ from, to: target })).job;
  });
}

const footer = useTemplateRef<HTMLElement>('footer');
watch(
  () => job.value?.status.state,
  (state) => {
    const isDismissed = !state && started.value !== null;
    if (isDismissed) open.value = false;
    // The control that had the focus has gone.
    else footer.value?.querySelector('button')?.focus();
  },
  { flush: 'post' },
);
</script>

<template>
  <UiDialog
    v-model:open="open"
    :title="t('contents.duplicate.title')"
    :description="job ? undefined : t('contents.duplicate.text')"
  >
    <div v-if="job" class="flex flex-col gap-3">
      <JobProgress :job="job">
        <template #again>
          <UiButton size="sm" @click="started = null">{{ t('contents.duplicate.again') }}</UiButton>
        </template>
      </JobProgress>
      <p v-if="job.status.state === 'running'" class="text-xs text-ink-faint">
        {{ t('contents.duplicate.background') }}
      </p>
    </div>
    <form v-else :id="form" class="flex flex-col gap-3" novalidate @submit.prevent="submit">
      <TargetFields
        v-model:connection="to"
        v-model:text="text"
        :original="prefix"
        :label="t('contents.duplicate.prefix')"
        :hint="hint"
        :mistake="mistake"
      />
      <UiFailure v-if="error" :error="error" />
    </form>
    <template #footer>
      <div ref="footer" class="flex flex-1 items-center justify-end gap-2">
        <WriteCancel :sent="busy" :ended="job !== null" @leave="open = false" />
        <UiButton v-if="!job" variant="primary" type="submit" :form="form" :busy="busy || started !== null">
          {{ t('contents.duplicate.submit') }}
        </UiButton>
      </div>
    </template>
  </UiDialog>
</template>
