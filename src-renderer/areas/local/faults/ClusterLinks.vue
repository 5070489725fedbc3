<script setup lang="ts">
import type { LinkTrouble } from '@shared/contract/links';
import type { Cluster } from '@shared/contract/local';
import { troubleOf, worstTrouble } from '@shared/contract/links';
import { computed, ref, shallowRef } from 'vue';
import { spoken } from '../../../i18n/language';
import { t } from '../../../i18n/text';
import { isBetween, isWhole, numberIn, type TypedNumber } from '../../../ui/form/typed-number';
import UiNumberInput from '../../../ui/form/UiNumberInput.vue';
import UiField from '../../../ui/form/UiField.vue';
import UiSegmented from '../../../ui/form/UiSegmented.vue';
import UiSwitch from '../../../ui/form/UiSwitch.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import { showToast } from '../../../ui/overlays/toast';
import UiFailure from '../../../ui/UiFailure.vue';
import { formatNumber } from '../../../words/format';
import { useClusters } from '../state/clusters';
import { troubleText } from '../../../words/faults';
import { FLAP } from './words';

/** Every way from one node to another: a click disturbs it, or heals it. */
const { cluster } = defineProps<{ cluster: Cluster }>();
const open = defineModel<boolean>('open', { required: true });
const clusters = useClusters();

/** Whether the table is wider than a usual dialog. */
const isWide = computed(() => cluster.nodes.length > 5);
const how = ref('cut');
const bothWays = ref(true);
const delayMs = ref<TypedNumber>(200);
const jitterMs = ref<TypedNumber>(0);
const kilobytes = ref<TypedNumber>(null);
const upMs = ref<TypedNumber>(FLAP.upMs);
const downMs = ref<TypedNumber>(FLAP.downMs);
const failed = shallowRef<unknown>(null);

const MAX_MS = 60_000;
const MIN_PHASE_MS = 100;
const isMs = (ms: TypedNumber) => ms === null || isWhole(ms, 0, MAX_MS);
const isPhase = (ms: TypedNumber): ms is number => isWhole(ms, MIN_PHASE_MS, MAX_MS);
const isRate = (rate: TypedNumber) => rate === null || isBetween(rate, 0.1, 1e6);
const msError = (ms: TypedNumber) =>
  isMs(ms) ? null : t('local.faults.msInvalid', { max: formatNumber(MAX_MS) });
const phaseError = (ms: TypedNumber) =>
  isPhase(ms)
    ? null
    : t('local.faults.phaseInvalid', { min: formatNumber(MIN_PHASE_MS), max: formatNumber(MAX_MS) });
const errors = computed(() => ({
  delay:
    delayMs.value || jitterMs.value || kilobytes.value ? msError(delayMs.value) : t('local.faults.nothing'),
  jitter: msError(jitterMs.value),
  rate: isRate(kilobytes.value) ? null : t('local.faults.rateInvalid'),
}));

/** What a click does; null while the fields say nothing that can be done. */
const trouble = computed((): LinkTrouble | null => {
  if (how.value === 'cut') return { kind: 'cut' };
  if (how.value === 'flap')
    return isPhase(upMs.value) && isPhase(downMs.value)
      ? { kind: 'flap', upMs: upMs.value, downMs: downMs.value }
      : null;
  if (Object.values(errors.value).some((error) => error !== null)) return null;
  return {
    kind: 'slow',
    delayMs: numberIn(delayMs.value) ?? 0,
    jitterMs: numberIn(jitterMs.value) ?? 0,
    bytesPerSecond: typeof kilobytes.value === 'number' ? Math.round(kilobytes.value * 1000) : null,
  };
});

/** What disturbs a way now, in words; null for nothing. */
function disturbed(from: string, to: string): string | null {
  const faults = cluster.faults.map(({ fault }) => fault);
  const worst = worstTrouble(faults, from, to);
  return worst && troubleText(worst);
}
const stateOf = (from: string, to: string) => disturbed(from, to) ?? t('local.faults.fine');
/** The faults of this link alone; those of the whole cluster have their own way back. */
const own = (from: string, to: string) =>
  cluster.faults.filter(({ fault }) => fault.kind === 'link' && troubleOf(fault, from, to) !== null);

const isLocked = (from: string, to: string) =>
  how.value !== 'drop' && disturbed(from, to) !== null && own(from, to).length === 0;

async function press(from: string, to: string): Promise<void> {
  failed.value = null;
  if (how.value === 'drop') {
    const outcome = await clusters.dropLink(cluster.id, [from, to]);
    if (outcome.ok) showToast({ tone: 'ok', title: t('local.faults.dropped', { from, to }) });
    else failed.value = outcome.error;
    return;
  }
  const lasting = own(from, to);
  for (const { id } of lasting) await clusters.heal(cluster.id, id);
  if (lasting.length > 0 || trouble.value === null) return;
  const fault = { kind: 'link', from, to, bothWays: bothWays.value, trouble: trouble.value } as const;
  const outcome = await clusters.disturb(cluster.id, fault);
  if (!outcome.ok) failed.value = outcome.error;
}
</script>

<template>
  <UiDialog
    v-model:open="open"
    :size="isWide ? 'lg' : 'md'"
    :title="t('local.faults.linksTitle', { name: cluster.name })"
    :description="t('local.faults.linksText')"
  >
    <div class="flex flex-col gap-4">
      <div class="flex flex-wrap items-end gap-x-4 gap-y-2">
        <UiSegmented
          v-model="how"
          :label="t('local.faults.how')"
          :options="[
            { value: 'cut', label: t('local.faults.cutIt') },
            { value: 'slow', label: t('local.faults.slowIt') },
            { value: 'flap', label: t('local.faults.flapIt') },
            { value: 'drop', label: t('local.faults.dropIt') },
          ]"
        />
        <UiSwitch v-if="how !== 'drop'" v-model="bothWays" :label="t('local.faults.bothWays')" />
      </div>
      <div v-if="how === 'slow'" class="grid grid-cols-3 gap-3">
        <UiField v-slot="field" :label="t('local.faults.delay')" :error="errors.delay">
          <UiNumberInput v-bind="field" v-model="delayMs" :min="0" :max="60000" :suffix="spoken().units.ms" />
        </UiField>
        <UiField v-slot="field" :label="t('local.faults.jitterMs')" :error="errors.jitter">
          <UiNumberInput
            v-bind="field"
            v-model="jitterMs"
            :min="0"
            :max="60000"
            :suffix="spoken().units.ms"
          />
        </UiField>
        <UiField v-slot="field" :label="t('local.faults.rateOf')" :error="errors.rate">
          <UiNumberInput
            v-bind="field"
            v-model="kilobytes"
            :min="0.1"
            :max="1000000"
            suffix="kB/s"
            :placeholder="t('local.faults.noLimit')"
          />
        </UiField>
      </div>
      <div v-else-if="how === 'flap'" class="grid grid-cols-3 gap-3">
        <UiField v-slot="field" :label="t('local.faults.upFor')" :error="phaseError(upMs)">
          <UiNumberInput v-bind="field" v-model="upMs" :min="100" :max="60000" :suffix="spoken().units.ms" />
        </UiField>
        <UiField v-slot="field" :label="t('local.faults.downFor')" :error="phaseError(downMs)">
          <UiNumberInput
            v-bind="field"
            v-model="downMs"
            :min="100"
            :max="60000"
            :suffix="spoken().units.ms"
          />
        </UiField>
      </div>
      <p v-else-if="how === 'drop'" class="text-sm text-ink-muted">{{ t('local.faults.dropText') }}</p>
      <div class="overflow-x-auto">
        <table class="border-separate border-spacing-1" :aria-label="t('local.faults.table')">
          <thead>
            <tr>
              <td class="pr-2 text-xs text-ink-muted">{{ t('local.faults.corner') }}</td>
              <th v-for="{ name } in cluster.nodes" :key="name" scope="col" class="font-medium">
                {{ name }}
              </th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="{ name: from } in cluster.nodes" :key="from">
              <th scope="row" class="pr-2 text-left font-medium">{{ from }}</th>
              <td v-for="{ name: to } in cluster.nodes" :key="to">
                <button
                  v-if="from !== to"
                  type="button"
                  class="h-7 truncate rounded-md border px-1 text-xs outline-offset-1 disabled:opacity-60"
                  :class="[
                    isWide ? 'w-16' : 'w-20',
                    disturbed(from, to)
                      ? 'border-cutoff bg-cutoff/10 font-medium text-cutoff'
                      : 'border-line text-ink-muted hover:border-stroke',
                  ]"
                  :title="disturbed(from, to) ?? undefined"
                  :aria-pressed="disturbed(from, to) !== null"
                  :aria-label="t('local.faults.way', { from, to, state: stateOf(from, to) })"
                  :disabled="isLocked(from, to)"
                  @click="press(from, to)"
                >
                  {{ stateOf(from, to) }}
                </button>
              </td>
            </tr>
          </tbody>
        </table>
      </div>
      <UiFailure v-if="failed !== null" :error="failed" />
    </div>
  </UiDialog>
</template>
