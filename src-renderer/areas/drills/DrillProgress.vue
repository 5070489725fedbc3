<script setup lang="ts">
import { Presentation, Trash2 } from '@lucide/vue';
import {
  type DrillReport,
  type DrillRun,
  failoverFigures,
  operationFigures,
  throwawayCluster,
} from '@shared/contract/drills';
import { computed, ref } from 'vue';
import { useClusterFeed } from '../../connection/local-feed';
import { t } from '../../i18n/text';
import { useJobs } from '../../jobs/jobs';
import { incompleteCopiesOf, runningOn } from '../../jobs/unfinished';
import UnfinishedJobs from '../../jobs/UnfinishedJobs.vue';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiConfirm from '../../ui/overlays/UiConfirm.vue';
import UiBanner from '../../ui/UiBanner.vue';
import UiFailure from '../../ui/UiFailure.vue';
import { formatMicros, formatNumber } from '../../words/format';
import DrillPromises from './DrillPromises.vue';
import DrillSteps from './DrillSteps.vue';
import { phaseText } from './facts';
import ProgramOutput from './ProgramOutput.vue';
import ProgramReport from './ProgramReport.vue';
import ReportDownloads from './ReportDownloads.vue';
import { useDrills } from './store';

/** A drill under way, and its report. */
const { run } = defineProps<{ run: DrillRun }>();
const drills = useDrills();
const local = useClusterFeed();
const deletes = computed(() => !run.cluster || throwawayCluster(run, local.clusters) !== undefined);
const report = computed(() => (run.phase.kind === 'ended' ? run.phase.report : null));
/** What a step says is about Quorate's own workload. */
const steps = computed(() => (run.program ? run.steps.map((step) => ({ ...step, say: '' })) : run.steps));
const tones = { held: 'ok', broken: 'danger', undecided: 'warn' } as const;
const orDash = (value: number | null, format: (value: number) => string) =>
  value === null ? '–' : format(value);

const jobs = useJobs();
const keys = computed(() => ({ kind: 'local', cluster: run.cluster?.id ?? '' }) as const);
const isAsking = ref(false);
function close(): void {
  const unfinished = [...runningOn(keys.value, jobs.all), ...incompleteCopiesOf(keys.value, jobs.all)];
  if (deletes.value && unfinished.length > 0) isAsking.value = true;
  else void drills.close();
}

function hintOn({ outcome, promises }: DrillReport): string | undefined {
  if (promises.lease.outcome === 'broken') return t('drills.revokedHint');
  return outcome === 'undecided' ? t('drills.undecidedHint') : undefined;
}
</script>

<template>
  <div class="@container h-full overflow-y-auto">
    <div class="mx-auto flex max-w-6xl flex-col gap-4 px-6 py-4">
      <header class="flex flex-wrap items-center gap-2">
        <h2 class="text-xl font-semibold">{{ run.title }}</h2>
        <p class="mr-auto text-ink-muted">
          {{ run.cluster && t('drills.on', { n: run.nodes, etcd: run.cluster.etcd }) }}
        </p>
        <UiButton v-if="!run.program" :icon="Presentation" :disabled="!run.cluster" @click="drills.present">{{
          t('members.stage.present')
        }}</UiButton>
        <UiButton
          :class="{ destroys: deletes }"
          :icon="deletes ? Trash2 : undefined"
          :busy="drills.isClosing"
          @click="close"
          >{{ t(deletes ? 'drills.close' : 'drills.closeOnly') }}</UiButton
        >
      </header>
      <UiFailure v-if="run.phase.kind === 'failed' && run.phase.failure" :error="run.phase.failure" />
      <UiBanner
        v-else-if="run.phase.kind === 'ended'"
        :tone="tones[run.phase.report.outcome]"
        :title="phaseText(run)"
        :text="hintOn(run.phase.report)"
      />
      <UiBanner v-else-if="run.phase.kind !== 'judged'" tone="info" :title="phaseText(run)">
        <template #actions>
          <UiButton size="sm" :disabled="run.phase.kind !== 'waiting'" @click="drills.next">{{
            t('drills.nextStep')
          }}</UiButton>
        </template>
      </UiBanner>
      <div
        class="grid items-start gap-6"
        :class="report || run.phase.kind === 'judged' ? '@min-[860px]:grid-cols-[3fr_2fr]' : ''"
      >
        <section
          v-if="report"
          class="flex min-w-0 flex-col gap-5 rounded-xl border border-line bg-surface p-4"
          :aria-label="t('drills.report')"
        >
          <DrillPromises :report="report" />
          <dl class="flex flex-wrap gap-x-7">
            <div v-for="name in operationFigures" :key="name">
              <dt class="text-sm text-ink-muted">{{ t(`drills.operations.${name}`) }}</dt>
              <dd class="text-xl font-semibold">{{ orDash(report.operations[name], formatNumber) }}</dd>
            </div>
          </dl>
          <p v-if="report.operations.unknown" class="-mt-3 text-sm text-ink-muted">
            {{ t('drills.unknownHint') }}
          </p>
          <table v-if="report.failovers.length > 0" class="data-table" :aria-label="t('drills.failovers')">
            <thead>
              <tr>
                <th>{{ t('drills.leader') }}</th>
                <th v-for="name in failoverFigures" :key="name" :data-hint="t(`drills.failoverHint.${name}`)">
                  {{ t(`drills.failover.${name}`) }}
                </th>
              </tr>
            </thead>
            <tbody>
              <tr v-for="(failover, index) in report.failovers" :key="index">
                <td>{{ failover.from }} → {{ failover.to }}</td>
                <td v-for="name in failoverFigures" :key="name">
                  {{ orDash(failover[name], formatMicros) }}
                </td>
              </tr>
            </tbody>
          </table>
          <ReportDownloads />
        </section>
        <ProgramReport v-else-if="run.phase.kind === 'judged'" :report="run.phase.report" />
        <div class="flex min-w-0 flex-col gap-4">
          <DrillSteps
            :steps="steps"
            :current="['acting', 'waiting', 'failed'].includes(run.phase.kind) ? run.step : undefined"
          />
          <ProgramOutput
            v-if="run.program?.command"
            :command="run.program.command"
            :started-at="run.startedAt"
          />
        </div>
      </div>
    </div>
    <UiConfirm
      v-model:open="isAsking"
      :title="t('drills.closing.title')"
      :text="t('drills.closing.text')"
      :submit="t('drills.close')"
      @confirm="drills.close"
    >
      <UnfinishedJobs class="mt-3" :keys="keys" deletes />
    </UiConfirm>
  </div>
</template>
