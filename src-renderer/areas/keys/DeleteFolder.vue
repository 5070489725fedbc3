<script setup lang="ts">
import { startsWith, toText } from '@shared/bytes';
import { type Counted, type KeyRange, MAX_CHECKED_KEYS, prefixRemovalScope } from '@shared/contract/keys';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { computed, ref, shallowRef, useId, useTemplateRef, watch } from 'vue';
import { announceChange } from '../../changes/undo';
import ClusterLine from '../../connection/ClusterLine.vue';
import KubernetesWarning from '../../connection/KubernetesWarning.vue';
import { partsFor, rangeText } from '../../i18n/range-text';
import { t } from '../../i18n/text';
import UnfinishedJobs from '../../jobs/UnfinishedJobs.vue';
import JobProgress from '../../jobs/JobProgress.vue';
import { troubleOf } from '../../jobs/words';
import { asConfirmed } from '../../rpc/wire';
import KeyText from '../../values/KeyText.vue';
import { withMarks } from '../../values/key-text';
import UiBanner from '../../ui/UiBanner.vue';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiDialog from '../../ui/overlays/UiDialog.vue';
import WriteCancel from '../../members/WriteCancel.vue';
import UiFailure from '../../ui/UiFailure.vue';
import UiField from '../../ui/form/UiField.vue';
import UiRadios from '../../ui/form/UiRadios.vue';
import UiTextInput from '../../ui/form/UiTextInput.vue';
import { useFirstField } from '../../ui/form/first-field';
import { formatNumber } from '../../words/format';
import { useAttempt } from '../../actions/attempt';
import { failureOf } from '../../rpc/failure';
import { engine } from '../../rpc/engine';
import { useLive } from '../../rpc/live';
import FolderUndo from './FolderUndo.vue';
import { usePrefixCount } from './prefix-count';
import { useRemovalJob } from './removal-job';

/**
 * Counts the keys below a folder's path in the cluster, and deletes exactly those. Above a hundred keys the user must type the
 * path. Many keys are deleted by a job, and so are those of a folder in which others keep creating keys. Where the user may
 * not delete all of it, the permitted ranges can be chosen. Remounted for each question.
 */
const { connection, prefix, filtered, edited } = defineProps<{
  connection: ConnectionRef;
  prefix: Uint8Array;
  /** Whether the tree hides some of them. */
  filtered: boolean;
  /** The keys of this connection that have unsaved edits. */
  edited: readonly Uint8Array[];
}>();
const emit = defineEmits<{ removed: [path: Uint8Array] }>();
const open = defineModel<boolean>('open', { required: true });
const form = useId();
useFirstField();

/** Above this many keys, a click is not enough. */
const TYPED_ABOVE = 100;
const name = toText(prefix);
/** The ranges to which the user has limited it; null for the whole folder. */
const within = shallowRef<readonly KeyRange[] | null>(null);
const folder = () => ({ prefix, ...(within.value && { within: [...within.value] }) });
const {
  counted,
  error: countError,
  busy: counting,
  count,
} = usePrefixCount(() => ({ connection, ...folder() }));
void count();
/** Whether the prefix is a key itself. The count reports why the cluster does not answer. */
const isKey = ref(false);
engine.keys.isAt({ connection, key: prefix, modRevision: '0' }).then(
  (isAbsent) => (isKey.value = !isAbsent),
  () => undefined,
);

const hasEdits = computed(() => edited.some((key) => startsWith(key, prefix)));

/** Whether the deletion can be undone; null while that is checked. */
const canUndo = ref<boolean | null>(null);
/** Whether the user has confirmed during that check. */
const awaitsCheck = ref(false);
watch(counting, () => {
  canUndo.value = null;
  awaitsCheck.value = false;
});
const removal = () => ({ ...folder(), keepsValues: canUndo.value === true });

const typed = ref('');
const changed = ref(false);
const scope = ref<string>('existing');
const { busy, error, attempt, conflicted, sender } = useAttempt({ write: { does: 'remove', name } });
const { job, starting, start, forget } = useRemovalJob(connection, prefix);
const refusal = computed(() => error.value ?? countError.value);
/** What can be deleted instead of all that was refused. */
const parts = computed(() => {
  const status = job.value?.status;
  const refused = status?.state === 'failed' ? troubleOf(status.trouble) : refusal.value;
  return partsFor(failureOf(refused), 'readwrite');
});
const gone = computed(() => counted.value?.count === 0);
const ended = computed(() => job.value !== null && job.value.status.state !== 'running');
const many = computed(() => (counted.value?.count ?? 0) > MAX_CHECKED_KEYS);
/** Whether it is deleted in batches. */
const inBatches = computed(() => many.value || changed.value);
const scopes = computed(() =>
  prefixRemovalScope.options.map((value) => ({
    value,
    label: t(`keys.removeFolder.scopes.${value}`, { revision: formatNumber(counted.value?.revision ?? 0) }),
    hint: t(`keys.removeFolder.scopeHints.${value}`),
  })),
);
const mustType = computed(() => (counted.value?.count ?? 0) > TYPED_ABOVE);
const ready = computed(
  () =>
    counted.value !== null &&
    counted.value.count > 0 &&
    !counting.value &&
    !starting.value &&
    (!mustType.value || typed.value === name),
);
const submitText = computed(() => {
  const n = counted.value ? formatNumber(counted.value.count) : '…';
  if (!inBatches.value) return t('keys.removeFolder.submit', { n }, counted.value?.count ?? 2);
  return t(scope.value === 'all' ? 'keys.removeFolder.submitAll' : 'keys.removeFolder.submitExisting');
});

async function confirm(): Promise<void> {
  const confirmed = counted.value;
  if (!confirmed || !ready.value) return;
  if (canUndo.value === null) awaitsCheck.value = true;
  else await attempt(() => (inBatches.value ? removeInBatches(confirmed) : remove(confirmed)));
}
/** A deletion that cannot be undone must be confirmed after the dialog has said so. */
function takeCheck(fits: boolean): void {
  const goesOn = fits && awaitsCheck.value;
  canUndo.value = fits;
  awaitsCheck.value = false;
  if (goesOn) void confirm();
}
async function remove(confirmed: Counted): Promise<void> {
  const result = await engine.keys.removePrefix({ connection, ...removal(), confirmed }, asConfirmed(sender));
  if (result.kind === 'changed') {
    conflicted(name);
    counted.value = result;
    changed.value = true;
    typed.value = '';
    return;
  }
  open.value = false;
  const revision = formatNumber(result.revision);
  announceChange(result.change ?? null, {
    title: t('keys.removeFolder.done', { n: formatNumber(result.deleted) }, result.deleted),
    text: t(within.value ? 'keys.removeFolder.doneTextParts' : 'keys.removeFolder.doneText', {
      prefix: withMarks(name),
      revision,
    }),
  });
  emit('removed', prefix);
}
async function removeInBatches({ count, revision, clusterId, epoch }: Counted): Promise<void> {
  const wanted = scope.value === 'all' ? 'all' : 'existing';
  await start({ ...removal(), confirmed: { count, revision, clusterId, epoch }, scope: wanted });
  typed.value = '';
  changed.value = false;
}
/** Limits it to what is permitted. */
async function limit(): Promise<void> {
  within.value = parts.value;
  forget();
  await countAgain();
}
/** Asks anew after a refusal: what was confirmed may not be what is there. */
async function countAgain(): Promise<void> {
  error.value = null;
  counted.value = null;
  typed.value = '';
  changed.value = false;
  await count();
}
/** Asks anew after a job that has not deleted everything. */
async function again(): Promise<void> {
  forget();
  await count();
}

// A restored folder can hold just as many keys, but different ones, which would pass the engine's check.
watch(useLive((signal) => engine.keys.status({ connection }, { signal })).state, (now, before) => {
  const gap = now?.relisted;
  if (!before || !gap || gap.at === before.relisted?.at || busy.value || job.value) return;
  // A restore that raises the revision looks like a compaction, and one that leaves no sign like an outage.
  if (gap.kind === 'reloaded' || gap.kind === 'other-cluster') return;
  counted.value = null;
  countError.value = { code: 'COUNT_OUTDATED', data: {} };
});

const footer = useTemplateRef<HTMLElement>('footer');
watch(
  job,
  (now, before) => {
    // The pressed button may have gone: with the form, or with the job that it cancelled.
    const { activeElement } = document;
    if (now && (!before || activeElement === document.body)) footer.value?.querySelector('button')?.focus();
    if (now?.status.state === 'done' && before?.status.state === 'running') emit('removed', prefix);
    // Dismissed in the panel of jobs, or here.
    if (!now && before && before.status.state !== 'running') void again();
  },
  { flush: 'post' },
);
</script>

<template>
  <UiDialog
    v-model:open="open"
    size="sm"
    :title="t('keys.removeFolder.title')"
    :description="job ? undefined : t(within ? 'keys.removeFolder.textParts' : 'keys.removeFolder.text')"
  >
    <div v-if="job" class="flex flex-col gap-3">
      <JobProgress :job="job">
        <template #again>
          <UiButton v-if="parts.length > 0" size="sm" @click="limit">
            {{ t('keys.range.onlyPermitted', { n: formatNumber(parts.length) }, parts.length) }}
          </UiButton>
          <UiButton size="sm" @click="again">{{ t('keys.removeFolder.retry') }}</UiButton>
        </template>
      </JobProgress>
      <p v-if="!ended" class="text-xs text-ink-faint">{{ t('keys.removeFolder.background') }}</p>
    </div>
    <form v-else :id="form" class="flex flex-col gap-3" @submit.prevent="confirm">
      <p
        class="max-h-32 overflow-y-auto rounded-md border border-line bg-sunken px-2 py-1.5 font-mono text-xs break-all select-text"
      >
        <KeyText :text="name" />
      </p>
      <ul
        v-if="within"
        class="max-h-32 list-disc overflow-y-auto pl-5 font-mono text-xs break-all select-text"
        :aria-label="t('keys.range.onlyPermitted', { n: formatNumber(within.length) }, within.length)"
      >
        <li v-for="range in within" :key="rangeText(range)"><KeyText :text="rangeText(range)" /></li>
      </ul>
      <ClusterLine :connection="connection" />
      <UiBanner
        v-if="changed"
        tone="warn"
        :title="t('keys.removeFolder.changed')"
        :text="t('keys.removeFolder.changedText')"
      />
      <div role="status">
        <p v-if="counted === null && !countError" class="text-ink-muted">
          {{ t('keys.removeFolder.counting') }}
        </p>
        <p v-else-if="gone">{{ t(within ? 'keys.removeFolder.noneInParts' : 'keys.removeFolder.none') }}</p>
        <template v-else-if="counted">
          <p class="font-medium">
            {{
              t(
                within ? 'keys.removeFolder.countParts' : 'keys.removeFolder.count',
                { n: formatNumber(counted.count) },
                counted.count,
              )
            }}
          </p>
          <p class="text-xs text-ink-faint">
            {{ t('keys.removeFolder.everywhere', { revision: formatNumber(counted.revision) }) }}
          </p>
        </template>
      </div>
      <FolderUndo
        v-if="counted && !gone && !counting"
        :connection="connection"
        :folder="folder()"
        :count="counted.count"
        @known="takeCheck"
      />
      <KubernetesWarning :connection="connection" />
      <UnfinishedJobs :keys="name" deletes />
      <template v-if="inBatches && !gone">
        <UiRadios v-model="scope" :options="scopes" :label="t('keys.removeFolder.scope')" />
        <p v-if="many" class="text-xs text-ink-muted">
          {{ t('keys.removeFolder.inBatches', { n: formatNumber(MAX_CHECKED_KEYS) }) }}
        </p>
      </template>
      <p v-if="isKey && !gone && !within" class="text-warn">{{ t('keys.removeFolder.ownKey') }}</p>
      <p v-if="filtered && !gone" class="text-warn">{{ t('keys.removeFolder.filtered') }}</p>
      <p v-if="hasEdits && !gone">{{ t('keys.removeFolder.drafts') }}</p>
      <UiField
        v-if="mustType && counted"
        v-slot="field"
        :label="t('keys.removeFolder.type', { prefix: withMarks(name), n: formatNumber(counted.count) })"
      >
        <UiTextInput ref="first" v-bind="field" v-model="typed" mono />
      </UiField>
      <UiFailure v-if="refusal" :error="refusal">
        <template #actions>
          <UiButton v-if="parts.length > 0" size="sm" @click="limit">
            {{ t('keys.range.onlyPermitted', { n: formatNumber(parts.length) }, parts.length) }}
          </UiButton>
          <UiButton v-else size="sm" @click="countAgain">{{ t('keys.removeFolder.retry') }}</UiButton>
        </template>
      </UiFailure>
    </form>
    <template #footer>
      <div ref="footer" class="flex flex-1 items-center justify-end gap-2">
        <WriteCancel
          :sender="sender"
          :sent="busy || starting"
          :ended="job !== null || gone"
          @leave="open = false"
        />
        <UiButton
          v-if="!job && !gone"
          variant="danger"
          type="submit"
          :form="form"
          :busy="busy || starting || awaitsCheck"
          :disabled="!ready"
        >
          {{ submitText }}
        </UiButton>
      </div>
    </template>
  </UiDialog>
</template>
