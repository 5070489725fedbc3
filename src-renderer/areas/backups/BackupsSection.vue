<script setup lang="ts">
import { CalendarClock, DatabaseBackup } from '@lucide/vue';
import { computed, useTemplateRef, watchPostEffect } from 'vue';
import { backupRefusal, backupRequest } from '../../connection/backups';
import { useConnection } from '../../connection/current';
import { t } from '../../i18n/text';
import UiButton from '../../ui/buttons/UiButton.vue';
import BackupTable from './BackupTable.vue';
import { useBackups } from './store';
import { scheduleText } from './words';

/** The backups and the schedule of the connection that is shown. */
const connection = useConnection();
const backups = useBackups();
const schedule = computed(() => connection.ref && backups.scheduleOf(connection.ref));

const section = useTemplateRef<HTMLElement>('section');
watchPostEffect(() => {
  if (!backups.isWanted || !section.value) return;
  section.value.scrollIntoView({ block: 'nearest' });
  backups.isWanted = false;
});
</script>

<template>
  <section v-if="connection.ref" ref="section" class="flex flex-col gap-2" :aria-label="t('backups.title')">
    <div class="flex flex-wrap items-center gap-2">
      <h3 class="mr-auto text-sm font-semibold">{{ t('backups.title') }}</h3>
      <UiButton size="sm" variant="ghost" @click="backups.isAllOpen = true">{{
        t('backups.all.title')
      }}</UiButton>
      <UiButton size="sm" :icon="CalendarClock" @click="backups.scheduling = connection.ref">
        {{ t('backups.schedule.open') }}
      </UiButton>
      <UiButton
        size="sm"
        :icon="DatabaseBackup"
        :refusal="backupRefusal(connection.ref)"
        @click="backupRequest = connection.ref"
      >
        {{ t('backups.backUp') }}
      </UiButton>
    </div>
    <p v-if="schedule" class="text-ink-muted">{{ scheduleText(schedule) }}</p>
    <BackupTable :rows="backups.of(connection.ref)" />
  </section>
</template>
