<script setup lang="ts">
import { Bell, ChartColumn, FileDown } from '@lucide/vue';
import type { WatchInfo } from '@shared/contract/watch';
import { computed, ref } from 'vue';
import { registerCommands } from '../../actions/commands';
import { t } from '../../i18n/text';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiToggle from '../../ui/buttons/UiToggle.vue';
import { useAlerts } from './alerts/alerts';
import SaveLog from './files/SaveLog.vue';
import { useWatches } from './watches';

/** The buttons and commands that lead to the summary, the alerts and the files of a watch. */
const { watch } = defineProps<{ watch: WatchInfo }>();
const watches = useWatches();
const alerts = useAlerts();
const isSaving = ref(false);
const count = computed(() => alerts.of(watch.id).length);

const group = computed(() => t('watch.command.group'));
registerCommands(() => [
  {
    id: 'watch.summary',
    group: group.value,
    title: t('watch.command.summary'),
    run: () => watches.togglePane('summary'),
  },
  {
    id: 'watch.alerts',
    group: group.value,
    title: t('watch.command.alerts'),
    run: () => watches.togglePane('alerts'),
  },
  {
    id: 'watch.save',
    group: group.value,
    title: t('watch.command.save'),
    run: () => (isSaving.value = true),
  },
]);
</script>

<template>
  <div class="mb-1 ml-auto flex shrink-0 gap-1 pl-2">
    <UiToggle
      :model-value="watches.pane === 'summary'"
      :icon="ChartColumn"
      :label="t('watch.summary.title')"
      :hint="t('watch.summary.hint')"
      @update:model-value="watches.togglePane('summary')"
    />
    <UiToggle
      :model-value="watches.pane === 'alerts'"
      :icon="Bell"
      :label="count > 0 ? t('watch.alert.counted', { n: count }) : t('watch.alert.title')"
      :hint="t('watch.alert.hint')"
      @update:model-value="watches.togglePane('alerts')"
    />
    <UiButton size="sm" variant="ghost" :icon="FileDown" @click="isSaving = true">{{
      t('watch.file.open')
    }}</UiButton>
    <SaveLog v-model:open="isSaving" :watch="watch" />
  </div>
</template>
