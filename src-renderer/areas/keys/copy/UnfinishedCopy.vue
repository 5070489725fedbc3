<script setup lang="ts">
import { computed } from 'vue';
import { t } from '../../../i18n/text';
import { useJobs } from '../../../jobs/jobs';
import UiBanner from '../../../ui/UiBanner.vue';
import { withMarks } from '../../../values/key-text';

/**
 * Warns before a folder is deleted while a copy of it has not finished: people rename a folder that way. Goes by the prefix alone,
 * because two connections may lead to one cluster.
 */
const { prefix } = defineProps<{ prefix: string }>();
const jobs = useJobs();

const overlaps = (other: string) => other.startsWith(prefix) || prefix.startsWith(other);
const unfinished = computed(() => {
  const copies = jobs.all.filter((job) => job.kind === 'duplicateFolder');
  // A later run adds the rest.
  const latest = new Map(copies.map((job) => [JSON.stringify([job.about, job.connection]), job]));
  return [...latest.values()].find(
    ({ about, status: { state } }) =>
      (state !== 'done' && overlaps(about.prefix)) || (state === 'running' && overlaps(about.target)),
  )?.about;
});
</script>

<template>
  <UiBanner
    v-if="unfinished"
    tone="warn"
    :title="
      t('keys.removeFolder.copying', {
        prefix: withMarks(unfinished.prefix),
        target: withMarks(unfinished.target),
      })
    "
    :text="t('keys.removeFolder.copyingText')"
  />
</template>
