<script setup lang="ts">
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { connectionName } from '../../connection/connection-name';
import { nameOf } from '../../connection/choice';
import { failureSentence } from '../../i18n/failure-text';
import { t } from '../../i18n/text';
import { engine } from '../../rpc/engine';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiBanner from '../../ui/UiBanner.vue';
import { announceFailure } from '../../words/announce';
import { formatDateTime, formatNumber } from '../../words/format';
import { useBackups } from './store';

/** The scheduled backups that failed or were missed, whichever cluster is shown. */
const backups = useBackups();

const tryNow = (connection: ConnectionRef) =>
  engine.backups.runSchedule({ connection }).catch(announceFailure);
const dismiss = (connection: ConnectionRef) =>
  engine.backups.dismissMissed({ connection }).catch(announceFailure);
</script>

<template>
  <template
    v-for="{ connection, failed, missed, activity, nextAt } in backups.schedules"
    :key="nameOf(connection)"
  >
    <UiBanner
      v-if="failed"
      class="mx-3 mt-3 shrink-0"
      tone="danger"
      :title="
        t('backups.schedule.failed', { name: connectionName(connection), time: formatDateTime(failed.at) })
      "
      :text="failureSentence(failed.failure)"
    >
      <p class="text-ink-muted">{{ t(`backups.schedule.${activity}`, { time: formatDateTime(nextAt) }) }}</p>
      <template #actions>
        <UiButton size="sm" :busy="activity === 'running'" @click="tryNow(connection)">
          {{ t('backups.schedule.tryNow') }}
        </UiButton>
        <UiButton size="sm" @click="backups.scheduling = connection">{{
          t('backups.schedule.open')
        }}</UiButton>
      </template>
    </UiBanner>
    <UiBanner
      v-if="missed"
      class="mx-3 mt-3 shrink-0"
      tone="warn"
      :title="
        t(
          'backups.schedule.missed',
          { n: formatNumber(missed.count), name: connectionName(connection) },
          missed.count,
        )
      "
      :text="t('backups.schedule.missedText', { time: formatDateTime(missed.since) })"
    >
      <template #actions>
        <UiButton size="sm" @click="dismiss(connection)">{{ t('backups.schedule.dismiss') }}</UiButton>
      </template>
    </UiBanner>
  </template>
</template>
