<script setup lang="ts">
import { defineAsyncComponent, watch } from 'vue';
import { registerCommands } from '../../actions/commands';
import { backupRefusal, backupRequest } from '../../connection/backups';
import { nameOf } from '../../connection/choice';
import { useConnection } from '../../connection/current';
import { t } from '../../i18n/text';
import { showToast } from '../../ui/overlays/toast';
import { useBackups } from './store';

/** The dialogs and commands of backups, there once for the window whatever area is shown. */
const AllBackups = defineAsyncComponent(() => import('./AllBackups.vue'));
const BackUpDialog = defineAsyncComponent(() => import('./BackUpDialog.vue'));
const ScheduleDialog = defineAsyncComponent(() => import('./ScheduleDialog.vue'));
const connection = useConnection();
const backups = useBackups();

const showAll = () => void (backups.isAllOpen = true);
registerCommands(() => {
  const group = t('backups.title');
  const all = { id: 'backups.all', title: t('backups.command.all'), group, run: showAll };
  const { ref } = connection;
  if (!ref || connection.snapshot) return [all];
  return [
    {
      id: 'backups.backUp',
      title: t('backups.command.backUp'),
      group,
      disabledReason: () => backupRefusal(ref),
      run: () => (backupRequest.value = ref),
    },
    { id: 'backups.show', title: t('backups.command.show'), group, run: backups.show },
    {
      id: 'backups.schedule',
      title: t('backups.command.schedule'),
      group,
      run: () => (backups.scheduling = ref),
    },
    all,
  ];
});

// Whoever deletes a cluster learns where its backups are.
watch(
  () => backups.all,
  (now, before) => {
    const owned = new Set(before.filter(({ isOrphan }) => !isOrphan).map(({ id }) => id));
    const left = now.find(({ id, isOrphan, isMissing }) => isOrphan && !isMissing && owned.has(id));
    if (!left) return;
    const action = { label: t('backups.all.show'), run: showAll };
    showToast({ tone: 'info', title: t('backups.all.kept', { name: left.name }), action });
  },
);
</script>

<template>
  <BackUpDialog
    v-if="backupRequest"
    :key="nameOf(backupRequest)"
    :connection="backupRequest"
    @close="backupRequest = null"
  />
  <ScheduleDialog
    v-if="backups.scheduling"
    :connection="backups.scheduling"
    @close="backups.scheduling = null"
  />
  <AllBackups v-if="backups.isAllOpen" v-model:open="backups.isAllOpen" />
</template>
