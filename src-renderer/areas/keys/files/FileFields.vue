<script setup lang="ts">
import { FolderOpen } from '@lucide/vue';
import { configFormats, importFormats } from '@shared/contract/key-formats';
import { isSnapshotName } from '@shared/etcd/snapshot-name';
import { computed, watch } from 'vue';
import { askForSnapshot } from '../../../connection/snapshots';
import { inTurn } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiField from '../../../ui/form/UiField.vue';
import UiSelect from '../../../ui/form/UiSelect.vue';
import UiBanner from '../../../ui/UiBanner.vue';
import UiDisclosure from '../../../ui/UiDisclosure.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import { formatBytes, formatNumber } from '../../../words/format';
import { useKeys } from '../view/store';
import ConfigOptions from './ConfigOptions.vue';
import { type ChosenFile, useFileChoice } from './file-choice';

/** Chooses a file of keys with its format and options, and checks all of it. `chosen` is null until the file is known to be good. */
const { dropped } = defineProps<{ dropped?: File | undefined }>();
const emit = defineEmits<{ chosen: [file: ChosenFile | null] }>();
const { file, format, options, size, isUnknown, isReading, error, chosen, choose } = useFileChoice(dropped);
watch(chosen, (now) => emit('chosen', now));

const formats = computed(() =>
  importFormats.map((value) => ({ value, label: t(`transfer.format.${value}`) })),
);
const status = computed(() => {
  if (isReading.value) return t('transfer.file.reading');
  if (!chosen.value) return '';
  const { keys, skipped } = chosen.value.summary;
  const holds = t('transfer.file.keys', { n: formatNumber(keys) }, keys);
  return skipped > 0
    ? inTurn([holds, t('transfer.file.skipped', { n: formatNumber(skipped) }, skipped)])
    : holds;
});

const isSnapshot = computed(() => file.value !== null && isSnapshotName(file.value.name));
function openInstead(): void {
  useKeys().asking = null;
  askForSnapshot();
}

function setFormat(name: string): void {
  format.value = importFormats.find((each) => each === name) ?? null;
}
</script>

<template>
  <div class="flex flex-col gap-3">
    <div class="flex items-center gap-3">
      <UiButton :icon="FolderOpen" @click="choose">{{ t('transfer.file.choose') }}</UiButton>
      <p v-if="file" class="min-w-0 font-mono text-sm wrap-anywhere select-text">{{ file.name }}</p>
      <p v-if="size !== null" class="shrink-0 text-sm text-ink-faint">{{ formatBytes(size) }}</p>
    </div>
    <UiBanner
      v-if="isSnapshot"
      tone="info"
      :title="t('snapshots.notImported')"
      :text="t('snapshots.notImportedText')"
    >
      <template #actions>
        <UiButton size="sm" @click="openInstead">{{ t('snapshots.open.command') }}</UiButton>
      </template>
    </UiBanner>
    <UiField
      v-else-if="file"
      v-slot="{ id }"
      :label="t('transfer.formatLabel')"
      :error="isUnknown ? t('transfer.file.unknown') : null"
    >
      <UiSelect
        :id="id"
        :model-value="format ?? ''"
        :options="formats"
        :label="t('transfer.formatLabel')"
        @update:model-value="setFormat"
      />
    </UiField>
    <UiDisclosure v-if="format && configFormats.includes(format)" :label="t('transfer.options.title')">
      <ConfigOptions v-model="options" :format="format" />
    </UiDisclosure>
    <UiFailure v-if="error && !isSnapshot" :error="error" />
    <p v-else-if="status" class="text-sm text-ink-muted" role="status">{{ status }}</p>
    <p v-if="chosen?.summary.isPartial" class="text-sm text-warn">{{ t('transfer.file.partial') }}</p>
  </div>
</template>
