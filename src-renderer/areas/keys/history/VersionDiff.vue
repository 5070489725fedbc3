<script setup lang="ts">
import { RotateCcw } from '@lucide/vue';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { HistoryRow } from '@shared/contract/history';
import type { KeyValue } from '@shared/contract/keys';
import { computed, ref } from 'vue';
import { openReview } from '../../../changes/review';
import { toWriteKey } from '../../../connection/needs';
import { writeRefusal } from '../../../connection/refusal';
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiSegmented from '../../../ui/form/UiSegmented.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import ValueDiff from '../../../values/ValueDiff.vue';
import { formatNumber } from '../../../words/format';
import { usePastValues } from './past-values';
import type { VersionRow } from './versions';

/** The chosen row of a key's history: a version against the one before it or the current value. A deletion shows the deleted value. */
const { connection, path, row, isCurrent, exists, revisionOf } = defineProps<{
  connection: ConnectionRef;
  path: Uint8Array;
  row: Exclude<HistoryRow, { kind: 'end' }>;
  isCurrent: boolean;
  /** Whether the key exists now. */
  exists: boolean;
  revisionOf: (row: VersionRow) => Promise<string>;
}>();

const against = ref('previous');
const options = computed(() =>
  (['previous', 'current'] as const).map((value) => ({
    value,
    label: t(`history.compare.${value}`),
  })),
);
const nameOf = (kv: KeyValue | null) =>
  kv
    ? t('history.version', { version: formatNumber(kv.version), revision: formatNumber(kv.modRevision) })
    : t('history.nothing');

const { result, error, isLoading } = usePastValues(
  connection,
  () => ({ chosen: row, withCurrent: against.value === 'current' }),
  async ({ chosen, withCurrent }, read) => {
    const isVersion = chosen.kind === 'version';
    const revision = isVersion ? BigInt(await revisionOf(chosen)) : BigInt(chosen.revision) - 1n;
    const hasOther = withCurrent || (isVersion && chosen.hasPrevious);
    const [own, other] = await Promise.all([
      read(path, revision),
      hasOther ? read(path, withCurrent ? null : revision - 1n) : null,
    ]);
    const title = isVersion
      ? nameOf(own)
      : t('history.deletedAt', { revision: formatNumber(chosen.revision) });
    return { own, title, before: withCurrent ? own : other, after: withCurrent ? other : own };
  },
);
const refusal = computed(() => (isCurrent ? t('history.isCurrent') : undefined));

/** A key that exists keeps its lease. A deleted one gets its old lease back, if that is still there. */
function restore({ key, value, lease, version, clusterId }: KeyValue): void {
  const edits = [{ key, value, ...(!exists && { lease }) }];
  openReview({
    title: t('history.restoreValueTitle', { version: formatNumber(version) }),
    request: { kind: 'edit', as: 'restore', connection, clusterId, edits, collisions: 'stop' },
  });
}
</script>

<template>
  <UiFailure v-if="error" :error="error" />
  <ValueDiff
    v-else-if="result"
    :connection="connection"
    :before="result.before"
    :after="result.after"
    :before-label="nameOf(result.before)"
    :after-label="nameOf(result.after)"
  >
    <div class="flex flex-wrap items-center gap-2">
      <h3 class="min-w-0 flex-1 basis-40 truncate font-medium">{{ result.title }}</h3>
      <span class="text-xs text-ink-muted" aria-hidden="true">{{ t('history.compare.label') }}</span>
      <UiSegmented v-model="against" :options="options" :label="t('history.compare.label')" />
      <UiButton
        size="sm"
        :icon="RotateCcw"
        :disabled="isCurrent || isLoading"
        :title="refusal"
        :refusal="result.own && writeRefusal(toWriteKey(result.own.key))"
        @click="result.own && restore(result.own)"
      >
        {{ t('history.restoreValue') }}
      </UiButton>
    </div>
  </ValueDiff>
</template>
