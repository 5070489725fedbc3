<script setup lang="ts">
import type { ChartedMember } from '@shared/contract/metrics';
import { computed } from 'vue';
import { useConnection } from '../../connection/current';
import { useRemotes } from '../../connection/remotes';
import { formatList } from '../../i18n/list';
import { t } from '../../i18n/text';
import { metricsProblemText } from '../../members/metrics-problem';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiBanner from '../../ui/UiBanner.vue';

/** Says which members have no metrics, why, and what to do. Renders nothing while all have them. */
const { members } = defineProps<{ members: readonly ChartedMember[] }>();
const connection = useConnection();
const remotes = useRemotes();

const missing = computed(() =>
  members.flatMap(({ name, problem }) => (problem ? [{ name, why: metricsProblemText(problem) }] : [])),
);
const namesOf = (some: readonly { name: string }[]) => formatList(some.map(({ name }) => name));
const isAll = computed(() => missing.value.length === members.length);
const reasons = computed(() =>
  [...new Set(missing.value.map(({ why }) => why))].map((why) =>
    t('metrics.missing.line', { why, members: namesOf(missing.value.filter((each) => each.why === why)) }),
  ),
);

function edit(): void {
  if (connection.remote) remotes.asking = { about: 'edit', id: connection.remote.id };
}
</script>

<template>
  <UiBanner
    v-if="missing.length > 0"
    :tone="isAll ? 'warn' : 'info'"
    :title="isAll ? t('metrics.missing.all') : t('metrics.missing.some', { members: namesOf(missing) })"
  >
    <p v-for="reason in reasons" :key="reason" class="break-words">{{ reason }}</p>
    <p class="text-ink-muted">
      {{ t(connection.remote ? 'metrics.missing.remote' : 'metrics.missing.local') }}
    </p>
    <template v-if="connection.remote" #actions>
      <UiButton size="sm" @click="edit">{{ t('metrics.missing.edit') }}</UiButton>
    </template>
  </UiBanner>
</template>
