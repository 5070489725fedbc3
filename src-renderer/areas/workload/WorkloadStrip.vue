<script setup lang="ts">
import { Activity, Copy, Square, TriangleAlert, X } from '@lucide/vue';
import { computed } from 'vue';
import { useConnection } from '../../connection/current';
import { t } from '../../i18n/text';
import { useMembers } from '../../members/members';
import { isOutOfReach } from '../../members/remote-members';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiIconButton from '../../ui/buttons/UiIconButton.vue';
import { formatMs, formatNumber } from '../../words/format';
import { useWorkloadActions } from './actions';
import { useWorkload } from './store';
import { endText, failuresHint, failuresText, headlineOf, isBroken } from './words';
import WorkloadTrace from './WorkloadTrace.vue';

/** What clients notice of what happens to the cluster. */
const workload = useWorkload();
const { run: act, disabledReason } = useWorkloadActions();
const [connection, members] = [useConnection(), useMembers()];
const isOffered = computed(() => workload.isPossible && !(connection.remote && isOutOfReach(members)));

const run = computed(() => workload.run);
const figures = computed(() => run.value?.figures ?? null);
const headline = computed(() => (run.value ? headlineOf(run.value) : null));
const end = computed(() => (run.value ? endText(run.value) : null));
const shown = computed(() => {
  if (!figures.value) return [];
  const { latency, wholeLatency, longestSilenceMs, revision } = figures.value;
  const times = workload.isUnderWay ? latency : wholeLatency;
  const ms = (value: number | undefined) => (value === undefined ? '–' : formatMs(value));
  return [
    {
      id: 'p50',
      value: ms(times?.p50Ms),
      label: t('workload.figure.p50'),
      hint: t('workload.figure.p50Hint'),
    },
    {
      id: 'p99',
      value: ms(times?.p99Ms),
      label: t('workload.figure.p99'),
      hint: t('workload.figure.p99Hint'),
    },
    {
      id: 'gap',
      value: formatMs(longestSilenceMs),
      label: t('workload.figure.gap'),
      hint: t('workload.figure.gapHint'),
    },
    {
      id: 'revision',
      value: revision === null ? '–' : formatNumber(revision),
      label: t('workload.figure.revision'),
      hint: t('workload.figure.revisionHint'),
    },
  ];
});
</script>

<template>
  <section
    v-if="run || isOffered"
    class="flex shrink-0 flex-wrap items-center gap-x-4 gap-y-1 border-t border-line bg-surface px-3"
    :class="run ? 'min-h-16 py-2' : 'min-h-9'"
    :aria-label="t('workload.title')"
  >
    <template v-if="!run">
      <span class="flex min-w-0 flex-1 items-center gap-2 text-ink-muted">
        <Activity class="size-3.5 shrink-0" aria-hidden="true" />
        <span class="truncate">{{ t('workload.idle') }}</span>
      </span>
      <UiButton
        size="sm"
        :disabled="disabledReason('open', workload) !== null"
        :title="disabledReason('open', workload) ?? undefined"
        @click="act('open', workload)"
        >{{ t('workload.action.open') }}</UiButton
      >
    </template>
    <template v-else>
      <div
        class="flex w-full min-w-0 shrink-0 flex-col @min-[1100px]:w-[430px]"
        :class="{ '@min-[900px]:w-[350px]': workload.isUnderWay }"
      >
        <p
          class="flex items-center gap-1.5 text-xl font-semibold"
          :class="headline?.isAlarming ? 'text-danger' : ''"
        >
          <TriangleAlert v-if="headline?.isAlarming" class="size-4 shrink-0" aria-hidden="true" />
          <span :class="{ truncate: workload.isUnderWay }">{{ headline?.text }}</span>
        </p>
        <p
          v-if="figures && figures.failed > 0"
          :data-hint="failuresHint(figures)"
          class="truncate text-sm text-danger"
          tabindex="0"
          role="note"
        >
          {{ failuresText(figures) }}
        </p>
        <p v-else-if="figures" class="text-sm text-ink-muted">{{ failuresText(figures) }}</p>
      </div>
      <WorkloadTrace class="h-10 min-w-12 flex-1" :steps="figures?.steps ?? []" />
      <dl class="flex shrink-0 gap-4">
        <div v-for="{ id, label, hint, value } in shown" :key="id" :title="hint">
          <dt class="text-xs text-ink-muted">{{ label }}</dt>
          <dd class="min-w-14 text-lg font-medium">{{ value }}</dd>
        </div>
      </dl>
      <UiButton
        v-if="workload.isUnderWay"
        :icon="Square"
        :busy="workload.isStopping || run.phase.kind === 'ending'"
        :aria-label="t('workload.action.stop')"
        @click="act('stop', workload)"
        >{{ t('workload.action.stopShort') }}</UiButton
      >
      <span v-else class="flex items-center gap-1">
        <UiButton @click="act('open', workload)">{{ t('workload.action.again') }}</UiButton>
        <UiIconButton
          :icon="Copy"
          :label="t('workload.action.copyHistory')"
          @click="act('copyHistory', workload)"
        />
        <UiIconButton :icon="X" :label="t('workload.action.dismiss')" @click="workload.dismiss" />
      </span>
    </template>
  </section>
  <p
    v-if="run && end"
    class="shrink-0 bg-surface px-3 pb-2 text-sm"
    :class="isBroken(run) ? 'text-danger' : 'text-ink-muted'"
    role="status"
  >
    {{ end }}
  </p>
</template>
