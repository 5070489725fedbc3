<script setup lang="ts">
import { startsWith, toText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { KeyRange } from '@shared/contract/keys';
import { computed, ref, useId, useTemplateRef, watch } from 'vue';
import { isSameConnection } from '../../../connection/choice';
import { partsFor } from '../../../i18n/range-text';
import { t } from '../../../i18n/text';
import UnfinishedJobs from '../../../jobs/UnfinishedJobs.vue';
import JobProgress from '../../../jobs/JobProgress.vue';
import { useJobs } from '../../../jobs/jobs';
import { troubleOf } from '../../../jobs/words';
import { useHeldWrites } from '../../../members/held-writes';
import { useAttempt } from '../../../actions/attempt';
import { engine } from '../../../rpc/engine';
import { failureOf } from '../../../rpc/failure';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import UiDialogCancel from '../../../ui/overlays/UiDialogCancel.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import { formatNumber } from '../../../words/format';
import { useTarget } from './target';
import TargetFields from './TargetFields.vue';

/** Starts the job that copies a folder to a prefix of any connection, and shows it. Remounted for each question. */
const { connection, prefix } = defineProps<{ connection: ConnectionRef; prefix: Uint8Array }>();
const open = defineModel<boolean>('open', { required: true });
const form = useId();
const from = { connection, path: prefix };
const { connection: to, text, place, mistake, isChecking, confirm } = useTarget(from);
const { busy, error, attempt } = useAttempt({ write: { does: 'copy', name: toText(prefix) } });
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
const held = useHeldWrites();
const isHeld = computed(
  () =>
    job.value?.status.state === 'running' && held.waiting.some(({ at }) => isSameConnection(at, to.value)),
);

function submit(within?: KeyRange[]): Promise<void> {
  return attempt(async () => {
    const target = started.value === null && (await confirm());
    if (target) started.value = (await engine.keys.contents.duplicate({ from, to: target, within })).job;
  });
}

/** What can be copied of a folder that the user may read only in part. */
const parts = computed(() => {
  const status = job.value?.status;
  return status?.state === 'failed' ? partsFor(failureOf(troubleOf(status.trouble)), 'read') : [];
});
function submitParts(): Promise<void> {
  const within = parts.value;
  started.value = null;
  return submit(within);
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
          <UiButton v-if="parts.length > 0" size="sm" @click="submitParts">
            {{ t('keys.range.onlyPermitted', { n: formatNumber(parts.length) }, parts.length) }}
          </UiButton>
          <UiButton size="sm" @click="started = null">{{ t('contents.duplicate.again') }}</UiButton>
        </template>
      </JobProgress>
      <p v-if="isHeld" class="text-xs text-candidate" role="status">{{ t('shell.held.what') }}</p>
      <p v-if="job.status.state === 'running'" class="text-xs text-ink-faint">
        {{ t('contents.duplicate.background') }}
      </p>
    </div>
    <form v-else :id="form" class="flex flex-col gap-3" novalidate @submit.prevent="submit()">
      <TargetFields
        v-model:connection="to"
        v-model:text="text"
        :original="prefix"
        :label="t('contents.duplicate.prefix')"
        :hint="hint"
        :mistake="mistake"
      />
      <UnfinishedJobs v-if="!busy" :keys="toText(prefix)" :target="text" />
      <p v-if="isChecking" class="text-xs text-ink-muted" role="status">
        {{ t('contents.target.checking') }}
      </p>
      <UiFailure v-if="error" :error="error" />
    </form>
    <template #footer>
      <div ref="footer" class="flex flex-1 items-center justify-end gap-2">
        <UiDialogCancel :sent="busy && !isChecking" :ended="started !== null" @leave="open = false" />
        <UiButton v-if="!job" variant="primary" type="submit" :form="form" :busy="busy || started !== null">
          {{ t('contents.duplicate.submit') }}
        </UiButton>
      </div>
    </template>
  </UiDialog>
</template>
