<script setup lang="ts">
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { Job } from '@shared/contract/jobs';
import { computed } from 'vue';
import { isSameConnection } from '../connection/choice';
import { useConnection } from '../connection/current';
import { t } from '../i18n/text';
import { withMarks } from '../values/key-text';

/** The connection that a job works on, and where a copy comes from. */
const { job, connection } = defineProps<{ job: Job; connection: ConnectionRef }>();
const all = useConnection();
const nameOf = (wanted: ConnectionRef) => all.find(wanted)?.name ?? t('jobs.place.deleted');
const text = computed(() => {
  const name = nameOf(connection);
  if (job.kind !== 'duplicateFolder') return t('jobs.place.in', { name });
  const { source = connection, about } = job;
  const named = { name, source: nameOf(source), prefix: withMarks(about.prefix) };
  return t(isSameConnection(source, connection) ? 'jobs.place.within' : 'jobs.place.between', named);
});
</script>

<template>
  <p class="text-xs break-words text-ink-muted">{{ text }}</p>
</template>
