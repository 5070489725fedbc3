<script setup lang="ts">
import type { WatchInfo } from '@shared/contract/watch';
import { computed } from 'vue';
import { inTurn } from '../../i18n/list';
import { t } from '../../i18n/text';
import UiConfirm from '../../ui/overlays/UiConfirm.vue';
import { formatNumber } from '../../words/format';
import { useAlerts } from './alerts/alerts';
import { rangeName, useWatches } from './watches';

/** Asks before closing a watch whose log would be lost. */
const { watch } = defineProps<{ watch: WatchInfo | undefined }>();
const emit = defineEmits<{ done: [] }>();
const watches = useWatches();

const what = computed(() => (watch ? rangeName(watch.range) : ''));
const alerts = useAlerts();
const text = computed(() => {
  if (!watch) return '';
  return inTurn([
    t('watch.closing.text', { n: formatNumber(watch.received) }, watch.received),
    ...(alerts.of(watch.id).length > 0 ? [t('watch.closing.alerts')] : []),
    ...(watch.files.length > 0 ? [t('watch.closing.files')] : []),
  ]);
});
</script>

<template>
  <UiConfirm
    :open="watch !== undefined"
    :title="t('watch.closing.title', { what })"
    :text="text"
    :submit="t('watch.closing.submit')"
    @update:open="emit('done')"
    @confirm="watch && watches.stop(watch.id)"
  />
</template>
