<script setup lang="ts">
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { Job } from '@shared/contract/jobs';
import { computed } from 'vue';
import { connectionName } from '../connection/connection-name';
import { t } from '../i18n/text';
import { withMarks } from '../values/key-text';
import { whereText } from './change-words';

/** The connection that a job works on, and where a copy comes from. */
const { job, connection } = defineProps<{ job: Job; connection: ConnectionRef }>();
const text = computed(() => {
  const name = connectionName(connection);
  if (job.kind !== 'applyChange') return t('jobs.place.in', { name });
  const { source = connection, about } = job;
  if (about.from === undefined) return whereText(about, name);
  const named = {
    from: withMarks(about.from),
    to: withMarks(about.to ?? ''),
    source: connectionName(source),
  };
  return t('jobs.place.between', { ...named, name });
});
</script>

<template>
  <p class="text-xs break-words text-ink-muted">{{ text }}</p>
</template>
