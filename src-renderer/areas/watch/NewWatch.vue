<script setup lang="ts">
import { Eye } from '@lucide/vue';
import { computed, ref, toRefs, useId, watch } from 'vue';
import { defaultOptions, MAX_WATCHES, type WatchFrom, type WatchRange } from '@shared/contract/watch';
import { clearAfterSignIn } from '../../connection/saved';
import { failureSentence } from '../../i18n/failure-text';
import { partsFor } from '../../i18n/range-text';
import KeyInput from '../../connection/KeyInput.vue';
import { t } from '../../i18n/text';
import { failureOf } from '../../rpc/failure';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiFailure from '../../ui/UiFailure.vue';
import { choice } from '../../ui/form/choice';
import UiField from '../../ui/form/UiField.vue';
import UiNumberInput from '../../ui/form/UiNumberInput.vue';
import UiSegmented from '../../ui/form/UiSegmented.vue';
import UiTextInput from '../../ui/form/UiTextInput.vue';
import UiDialog from '../../ui/overlays/UiDialog.vue';
import { formatNumber } from '../../words/format';
import { checkStart, type Mistake, mistakeOf, useStartForms } from './start-form';
import StartOptions from './StartOptions.vue';
import { useWatches, watchOf } from './watches';

/**
 * Asks what to watch: a key, a prefix, a range or everything, and from when. Input stays when the watch is refused, and
 * when the user leaves the area. Remounted for each connection.
 */
const open = defineModel<boolean>('open', { required: true });
const watches = useWatches();
const form = useId();

const input = useStartForms().of(JSON.stringify(watches.connection));
const { kind, key, end, from, minutes, revision } = toRefs(input);
const isRevision = computed(() => from.value === 'revision');
const mistake = ref<Mistake | null>(null);
clearAfterSignIn(mistake, (found) => (found.field === null ? found.error : found.failure));
const busy = ref(false);
watch(input, () => (mistake.value = null));

const kinds = computed(() =>
  choice(input, 'kind', ['all', 'prefix', 'key', 'range'], (each) => t(`watch.start.kinds.${each}`)),
);
const starts = computed(() =>
  choice(input, 'from', ['now', 'minutes', 'revision'], (each) => t(`watch.start.starts.${each}`)),
);

function sentence(of: NonNullable<Mistake['field']>): string | null {
  const found = mistake.value;
  if (found?.field !== of) return null;
  if (typeof found.failure === 'string') return t(found.failure);
  return failureSentence(found.failure);
}
const keyError = computed(() => sentence('key'));
const revisionError = computed(() => sentence('revision'));

/** What can be watched instead of all that was refused. */
const parts = computed(() => {
  const found = mistake.value;
  return found?.field === 'key' && typeof found.failure !== 'string'
    ? partsFor(found.failure, 'read').map(watchOf)
    : [];
});

async function submit(): Promise<void> {
  const checked = checkStart(input);
  if (!checked.ok) {
    mistake.value = checked.mistake;
    return;
  }
  await start([checked.range], checked.from);
}

/** Watches what is permitted, each range in a watch of its own. */
async function startParts(): Promise<void> {
  const [wanted, limit] = [parts.value, MAX_WATCHES];
  const checked = checkStart({ ...input, kind: 'all' });
  if (!checked.ok) mistake.value = checked.mistake;
  else if (watches.watches.length + wanted.length > limit)
    mistake.value = { field: null, error: { code: 'TOO_MANY_WATCHES', data: { limit } } };
  else await start(wanted, checked.from);
}

/** Watches everything from now on or from a revision, without any question unless that is refused. */
async function watchAll(first?: string): Promise<void> {
  const begin = first === undefined ? { from: 'now' } : { from: 'revision', revision: first };
  Object.assign(input, defaultOptions, { kind: 'all', ...begin });
  await submit();
  if (mistake.value) open.value = true;
  else Object.assign(input, { from: 'now' });
}
defineExpose({ watchAll });

async function start(ranges: readonly WatchRange[], at: WatchFrom): Promise<void> {
  busy.value = true;
  mistake.value = null;
  try {
    const { withPrevious, types, budget } = input;
    for (const range of ranges) await watches.start(range, at, { withPrevious, types, budget });
    end.value = '';
    key.value = '';
    revision.value = '';
    open.value = false;
  } catch (error) {
    mistake.value = mistakeOf(error, failureOf(error));
  } finally {
    busy.value = false;
  }
}
</script>

<template>
  <UiDialog v-model:open="open" size="sm" :title="t('watch.start.label')">
    <form
      :id="form"
      class="flex flex-col gap-3"
      :aria-label="t('watch.start.label')"
      novalidate
      @submit.prevent="submit"
    >
      <UiSegmented v-bind="kinds" :label="t('watch.start.what')" />
      <UiField v-if="kind !== 'all'" v-slot="field" :label="t(`watch.start.keys.${kind}`)" :error="keyError">
        <KeyInput
          v-bind="field"
          v-model="key"
          :connection="watches.connection"
          :placeholder="t(kind === 'key' ? 'watch.start.keyHint' : 'watch.start.prefixHint')"
        />
      </UiField>
      <p v-else-if="keyError !== null" class="text-xs text-danger" role="alert">{{ keyError }}</p>
      <UiField
        v-if="kind === 'range'"
        v-slot="field"
        :label="t('watch.start.end')"
        :hint="t('watch.start.endText')"
        :error="sentence('end')"
      >
        <KeyInput v-bind="field" v-model="end" :connection="watches.connection" />
      </UiField>
      <UiButton v-if="parts.length > 0" class="self-start" :icon="Eye" :busy="busy" @click="startParts">
        {{ t('watch.start.parts', { n: formatNumber(parts.length) }, parts.length) }}
      </UiButton>
      <div class="flex items-center gap-2">
        <span class="text-sm font-medium text-ink-muted">{{ t('watch.start.from') }}</span>
        <UiSegmented v-bind="starts" :label="t('watch.start.from')" />
      </div>
      <UiField
        v-if="isRevision"
        v-slot="field"
        :label="t('watch.start.revisionLabel')"
        :hint="t('watch.start.revisionText')"
        :error="revisionError"
      >
        <UiTextInput v-bind="field" v-model="revision" mono class="max-w-40" />
      </UiField>
      <UiField
        v-if="from === 'minutes'"
        v-slot="field"
        :label="t('watch.start.minutes')"
        :hint="t('watch.start.minutesText')"
        :error="sentence('minutes') ?? revisionError"
      >
        <UiNumberInput v-bind="field" v-model="minutes" :min="1" class="max-w-40" />
      </UiField>
      <StartOptions :model-value="input" />
      <UiFailure v-if="mistake?.field === null" :error="mistake.error" />
    </form>
    <template #footer>
      <UiButton @click="open = false">{{ t('ui.cancel') }}</UiButton>
      <UiButton type="submit" :form="form" variant="primary" :icon="Eye" :busy="busy">
        {{ t('watch.start.submit') }}
      </UiButton>
    </template>
  </UiDialog>
</template>
