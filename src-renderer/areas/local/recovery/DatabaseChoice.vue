<script setup lang="ts">
import type { Cluster, NodeDatabase } from '@shared/contract/local';
import { isAlive } from '@shared/local/running';
import { computed, shallowRef, watch } from 'vue';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import UiField from '../../../ui/form/UiField.vue';
import UiSelect from '../../../ui/form/UiSelect.vue';
import { formatDateTime, formatNumber } from '../../../words/format';

/** Offers the databases in the nodes' folders in place of a snapshot file. Shows nothing when there is none. */
const { cluster, file, isBusy } = defineProps<{
  cluster: Cluster;
  file: string;
  /** Whether a restore is moving the folders. */
  isBusy: boolean;
}>();
const emit = defineEmits<{ choose: [file: string] }>();

const databases = shallowRef<readonly NodeDatabase[]>([]);
watch(
  [() => cluster.nodes.map(isAlive).join(), () => isBusy],
  async () => {
    // Without the list, the user can still type a path.
    if (!isBusy) databases.value = await engine.local.databases({ cluster: cluster.id }).catch(() => []);
  },
  { immediate: true },
);

const options = computed(() => [
  { value: '', label: t('local.recovery.database.choose'), disabled: true },
  ...databases.value.map(({ node, folder, file: value, index, writtenAt }) => {
    const at = formatDateTime(writtenAt);
    const hint = index === null ? at : t('local.recovery.database.index', { at, index: formatNumber(index) });
    return { value, label: `${node}/${folder}`, hint };
  }),
]);
const chosen = computed({
  get: () => (databases.value.some((each) => each.file === file) ? file : ''),
  set: (value) => emit('choose', value),
});
</script>

<template>
  <UiField
    v-if="databases.length > 0"
    v-slot="{ id }"
    :label="t('local.recovery.database.label')"
    :hint="t('local.recovery.database.hint')"
  >
    <UiSelect :id="id" v-model="chosen" :label="t('local.recovery.database.label')" :options="options" />
  </UiField>
</template>
