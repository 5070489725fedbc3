<script setup lang="ts">
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { ReadFrom } from '@shared/contract/base/read-from';
import type { CompactionGain } from '@shared/contract/storage';
import { compactionPoint, keptByDefault } from '@shared/etcd/compaction';
import { fullestOf } from '@shared/etcd/space';
import { computed, onUnmounted, ref, shallowRef } from 'vue';
import { usePendingActions } from '../../actions/pending-actions';
import ClusterLine from '../../connection/ClusterLine.vue';
import { useConnection } from '../../connection/current';
import { inTurn } from '../../i18n/list';
import { t } from '../../i18n/text';
import { lacksSpace } from '../../members/alarms';
import { useMembers } from '../../members/members';
import { useStorage } from '../../members/storage';
import { engine } from '../../rpc/engine';
import { asConfirmed } from '../../rpc/wire';
import UiBanner from '../../ui/UiBanner.vue';
import UiFailure from '../../ui/UiFailure.vue';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiField from '../../ui/form/UiField.vue';
import UiNumberInput from '../../ui/form/UiNumberInput.vue';
import UiRadios from '../../ui/form/UiRadios.vue';
import { isWhole, type TypedNumber } from '../../ui/form/typed-number';
import UiDialog from '../../ui/overlays/UiDialog.vue';
import { formatNumber, formatBytes } from '../../words/format';
import { freedText, lossText } from './words';

/** Asks how much history to keep, says what will be lost, and starts the compaction at exactly that revision. */
const { connection } = defineProps<{ connection: ConnectionRef }>();
const emit = defineEmits<{ started: [job: string]; close: [] }>();
const all = useConnection();
const storage = useStorage();
const underWay = usePendingActions();

const history = shallowRef<{ oldest: bigint; newest: bigint; from: ReadFrom } | null>(null);
const error = shallowRef<unknown>(null);
/** The way out of NOSPACE must free space, wherever in the history that is. */
const isFull = lacksSpace(useMembers().state);
const choice = ref(isFull ? 'none' : 'recent');
const typed = ref<TypedNumber>(null);
engine.storage.revisions({ connection }).then(
  ({ oldest, newest, from }) => {
    history.value = { oldest: BigInt(oldest), newest: BigInt(newest), from };
    typed.value = Number(keptByDefault(history.value));
  },
  (failure: unknown) => (error.value = failure),
);

const gains = shallowRef<readonly CompactionGain[] | null>(null);
const reading = new AbortController();
onUnmounted(() => reading.abort());
engine.storage.gains({ connection }, { signal: reading.signal }).then(
  (found) => (gains.value = found),
  // A compaction needs no estimate.
  () => undefined,
);

const choices = computed(() =>
  (['recent', 'none'] as const).map((value) => ({
    value,
    label: t(`storage.compact.${value}`),
    hint: t(`storage.compact.${value}Hint`),
  })),
);
const kept = computed(() => {
  if (choice.value === 'none') return 0n;
  return isWhole(typed.value, 0) ? BigInt(typed.value) : null;
});
const point = computed(() =>
  history.value && kept.value !== null ? compactionPoint(history.value, kept.value) : null,
);
const extent = computed(() => {
  const past = history.value ? history.value.newest - history.value.oldest : 0n;
  return t('storage.compact.has', { n: formatNumber(past) }, Number(past));
});
const gain = computed(() => {
  if (gains.value && point.value !== null) return freedText(gains.value, point.value);
  const [fullest, live] = [fullestOf(storage.state?.members ?? []), storage.state?.live];
  if (!fullest || !live) return null;
  return t('storage.compact.freesAtMost', { size: formatBytes(Math.max(0, fullest.inUse - live.bytes)) });
});
const consequences = computed(() =>
  inTurn([t('storage.compact.lostText'), ...(all.remote?.namespace ? [t('storage.compact.namespace')] : [])]),
);

async function compact(): Promise<void> {
  const input = { connection, revision: String(point.value), from: history.value?.from };
  const outcome = await underWay.act('compact', () => engine.storage.compact(input, asConfirmed()));
  if (outcome.ok) emit('started', outcome.value.job);
  else error.value = outcome.error;
}
</script>

<template>
  <UiDialog :open="true" :title="t('storage.compact.title')" @update:open="emit('close')">
    <div class="flex flex-col gap-3">
      <ClusterLine :connection="connection" />
      <template v-if="history">
        <p v-if="isFull">{{ t('storage.compact.whenFull') }}</p>
        <UiRadios v-model="choice" :label="t('storage.compact.keep')" :options="choices" />
        <UiField
          v-if="choice === 'recent'"
          v-slot="field"
          :label="t('storage.compact.revisions')"
          :hint="extent"
          :error="kept === null ? t('storage.compact.invalid') : null"
        >
          <UiNumberInput v-model="typed" v-bind="field" :min="0" />
        </UiField>
        <template v-if="point !== null">
          <p class="font-medium empty:hidden" aria-live="polite">{{ gain }}</p>
          <UiBanner tone="warn" :title="lossText(history.oldest, point)" :text="consequences" />
          <p class="text-ink-muted">{{ t('storage.compact.then') }}</p>
        </template>
        <UiBanner v-else-if="kept !== null" tone="info" :title="t('storage.compact.nothing')" />
      </template>
      <p v-else-if="!error" class="text-ink-muted" role="status">{{ t('storage.compact.reading') }}</p>
      <UiFailure v-if="error" :error="error" />
    </div>
    <template #footer>
      <UiButton @click="emit('close')">{{ t('ui.cancel') }}</UiButton>
      <UiButton variant="danger" :disabled="point === null" :busy="underWay.busy('compact')" @click="compact">
        {{ t('storage.compact.submit') }}
      </UiButton>
    </template>
  </UiDialog>
</template>
