<script setup lang="ts">
import { MAX_KEPT_BACKUPS } from '@shared/contract/backups';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { computed, ref } from 'vue';
import { useAttempt } from '../../actions/attempt';
import ClusterLine from '../../connection/ClusterLine.vue';
import { connectionName } from '../../connection/connection-name';
import { t } from '../../i18n/text';
import { engine, engineInfo } from '../../rpc/engine';
import UiButton from '../../ui/buttons/UiButton.vue';
import { isWhole, numberIn, type TypedNumber } from '../../ui/form/typed-number';
import UiField from '../../ui/form/UiField.vue';
import UiNumberInput from '../../ui/form/UiNumberInput.vue';
import UiSelect from '../../ui/form/UiSelect.vue';
import UiTextInput from '../../ui/form/UiTextInput.vue';
import UiDialog from '../../ui/overlays/UiDialog.vue';
import UiBanner from '../../ui/UiBanner.vue';
import UiFailure from '../../ui/UiFailure.vue';
import { formatNumber } from '../../words/format';
import BackupContents from './BackupContents.vue';
import { useBackups } from './store';
import { periodText } from './words';

/** Sets how often a connection is backed up, and how many of those backups stay. */
const { connection } = defineProps<{ connection: ConnectionRef }>();
const emit = defineEmits<{ close: [] }>();
const backups = useBackups();
const { busy, error, attempt } = useAttempt();

const PERIODS_HOURS = [1, 3, 6, 12, 24, 168];
const OFF = 'off';
const before = backups.scheduleOf(connection);
const every = ref(String(before?.everyHours ?? 24));
const keep = ref<TypedNumber>(before ? before.keep : 7);
const folder = ref(before?.folder ?? '');

const periods = computed(() => [
  ...PERIODS_HOURS.map((hours) => ({ value: String(hours), label: periodText(hours) })),
  { value: OFF, label: t('backups.schedule.off') },
]);
const isOn = computed(() => every.value !== OFF);
const keepError = computed(() =>
  !isOn.value || keep.value === null || isWhole(keep.value, 1, MAX_KEPT_BACKUPS)
    ? null
    : t('backups.schedule.keepInvalid', { max: formatNumber(MAX_KEPT_BACKUPS) }),
);

const save = () =>
  attempt(async () => {
    if (keepError.value !== null) return;
    const settings = {
      everyHours: Number(every.value),
      keep: numberIn(keep.value),
      folder: folder.value.trim() || null,
    };
    await engine.backups.schedule({ connection, settings: isOn.value ? settings : null });
    emit('close');
  });
</script>

<template>
  <UiDialog
    :open="true"
    :title="t('backups.schedule.title', { name: connectionName(connection) })"
    @update:open="emit('close')"
  >
    <form class="flex flex-col gap-3" @submit.prevent="save">
      <ClusterLine :connection="connection" />
      <UiField
        v-slot="{ id }"
        :label="t('backups.schedule.every')"
        :hint="isOn && !before ? t('backups.schedule.first') : undefined"
      >
        <UiSelect :id="id" v-model="every" :options="periods" :label="t('backups.schedule.every')" />
      </UiField>
      <template v-if="isOn">
        <UiField
          v-slot="field"
          :label="t('backups.schedule.keep')"
          :hint="t('backups.schedule.keepHint')"
          :error="keepError"
        >
          <UiNumberInput
            v-bind="field"
            v-model="keep"
            :min="1"
            :max="MAX_KEPT_BACKUPS"
            :placeholder="t('backups.schedule.keepAll')"
          />
        </UiField>
        <UiField
          v-if="engineInfo?.host !== 'serve'"
          v-slot="field"
          :label="t('backups.schedule.folder')"
          :hint="t('backups.schedule.folderHint')"
        >
          <UiTextInput v-bind="field" v-model="folder" mono :placeholder="backups.folder" />
        </UiField>
        <p v-else class="wrap-anywhere">
          {{ t('backups.schedule.savedIn', { folder: folder || backups.folder }) }}
        </p>
        <BackupContents :connection="connection" />
        <UiBanner tone="info" :title="t('backups.schedule.when')" :text="t('backups.schedule.whenText')" />
      </template>
      <UiFailure v-if="error !== null" :error="error" />
    </form>
    <template #footer>
      <UiButton @click="emit('close')">{{ t('ui.cancel') }}</UiButton>
      <UiButton variant="primary" :busy="busy" :disabled="keepError !== null" @click="save">
        {{ t('backups.schedule.submit') }}
      </UiButton>
    </template>
  </UiDialog>
</template>
