<script setup lang="ts">
import { computed } from 'vue';
import { spoken } from '../../../i18n/language';
import { t } from '../../../i18n/text';
import UiField from '../../../ui/form/UiField.vue';
import UiNumberInput from '../../../ui/form/UiNumberInput.vue';
import UiSegmented from '../../../ui/form/UiSegmented.vue';
import UiTextArea from '../../../ui/form/UiTextArea.vue';
import UiTextInput from '../../../ui/form/UiTextInput.vue';
import { minimumElectionMs, type DraftField, type TuningDraft } from './form';

/** A cluster's timeouts, quota, compaction and flags. Empty fields mean etcd's defaults. The slot adds fields. */
const { draft, errors } = defineProps<{
  draft: TuningDraft;
  errors: Readonly<Partial<Record<DraftField, string>>>;
}>();
const emit = defineEmits<{ change: [part: Partial<TuningDraft>] }>();

const modes = computed(() =>
  (['off', 'periodic', 'revision'] as const).map((value) => ({
    value,
    label: t(`local.create.compactionMode.${value}`),
  })),
);
const units = [
  { value: 'MiB', label: 'MiB' },
  { value: 'GiB', label: 'GiB' },
];
const electionHint = computed(() => {
  if (errors.electionMs !== undefined || typeof draft.heartbeatMs !== 'number') return undefined;
  return t('local.create.electionHint', { min: minimumElectionMs(draft.heartbeatMs) });
});

/** A retention in the other mode's format would be refused, so each mode starts with a usual value. */
function chooseMode(mode: string): void {
  if (mode === 'off') emit('change', { compaction: 'off' });
  if (mode === 'periodic') emit('change', { compaction: 'periodic', retention: '1h' });
  if (mode === 'revision') emit('change', { compaction: 'revision', retention: '1000' });
}
</script>

<template>
  <div class="grid grid-cols-2 gap-x-4 gap-y-3">
    <UiField v-slot="field" :label="t('local.create.heartbeat')" :error="errors.heartbeatMs">
      <UiNumberInput
        v-bind="field"
        :suffix="spoken().units.ms"
        :min="1"
        :max="10000"
        :step="10"
        :model-value="draft.heartbeatMs"
        @update:model-value="(heartbeatMs) => emit('change', { heartbeatMs })"
      />
    </UiField>
    <UiField
      v-slot="field"
      :label="t('local.create.election')"
      :hint="electionHint"
      :error="errors.electionMs"
    >
      <UiNumberInput
        v-bind="field"
        :suffix="spoken().units.ms"
        :min="5"
        :max="50000"
        :step="100"
        :model-value="draft.electionMs"
        @update:model-value="(electionMs) => emit('change', { electionMs })"
      />
    </UiField>
    <UiField
      v-slot="field"
      :label="t('local.create.quota')"
      :hint="t('local.create.quotaHint')"
      :error="errors.quota"
    >
      <div class="flex gap-2">
        <UiNumberInput
          v-bind="field"
          :min="1"
          :model-value="draft.quota"
          @update:model-value="(quota) => emit('change', { quota })"
        />
        <UiSegmented
          :label="t('local.create.quotaUnit')"
          :options="units"
          :model-value="draft.quotaUnit"
          @update:model-value="(unit) => emit('change', { quotaUnit: unit === 'MiB' ? 'MiB' : 'GiB' })"
        />
      </div>
    </UiField>
    <UiField
      v-slot="field"
      :label="t('local.create.snapshot')"
      :hint="t('local.create.snapshotHint')"
      :error="errors.snapshotCount"
    >
      <UiNumberInput
        v-bind="field"
        :suffix="t('local.create.snapshotUnit')"
        :min="1"
        :step="1000"
        :model-value="draft.snapshotCount"
        @update:model-value="(snapshotCount) => emit('change', { snapshotCount })"
      />
    </UiField>
    <div class="flex flex-col gap-1">
      <span class="text-sm font-medium text-ink-muted" aria-hidden="true">{{
        t('local.create.compaction')
      }}</span>
      <UiSegmented
        :label="t('local.create.compaction')"
        :options="modes"
        :model-value="draft.compaction"
        @update:model-value="chooseMode"
      />
    </div>
    <UiField
      v-if="draft.compaction !== 'off'"
      v-slot="field"
      :label="t('local.create.compactionKeep')"
      :hint="t(`local.create.compactionHint.${draft.compaction}`)"
      :error="errors.retention"
    >
      <UiTextInput
        v-bind="field"
        :model-value="draft.retention"
        @update:model-value="(retention) => emit('change', { retention: retention.trim() })"
      />
    </UiField>
    <UiField
      v-slot="{ id, describedBy, invalid }"
      class="col-span-2"
      :label="t('local.create.flags')"
      :hint="t('local.create.flagsHint')"
      :error="errors.extraFlags"
    >
      <UiTextArea
        :id="id"
        mono
        :rows="2"
        :model-value="draft.extraFlags"
        :invalid="invalid"
        :described-by="describedBy"
        @update:model-value="(extraFlags) => emit('change', { extraFlags })"
      />
    </UiField>
    <slot />
  </div>
</template>
