<script setup lang="ts">
import { Crown } from '@lucide/vue';
import type { Health } from '@shared/contract/health';
import { glanceOf } from '@shared/health/glance';
import { isAlive, isLosingData } from '@shared/local/running';
import { computed } from 'vue';
import { t } from '../../i18n/text';
import { alarmsText } from '../../members/alarms';
import { toneOf } from '../../members/health-tone';
import { isSlowLink } from '../../members/slow-link';
import { formatMs, formatNumber } from '../../words/format';
import { useMembers } from '../../members/members';
import { viewNodes } from '../../members/nodes';
import { useConnection } from '../../connection/current';
import ChangeButtons from '../../changes/ChangeButtons.vue';
import JournalStatus from '../../changes/JournalStatus.vue';
import JobsStatus from '../../jobs/JobsStatus.vue';
import { engineInfo, transportState, transportTrouble } from '../../rpc/engine';
import DatabaseFigure from './DatabaseFigure.vue';
import StatusFigure from './StatusFigure.vue';
import { summarise } from './summary';

/** What is true now of what the window is connected to, in one line. */
const connection = useConnection();
const members = useMembers();
const health = computed(() => members.state?.health ?? null);
const summary = computed(() => members.state && summarise(members.state));
/** How many local nodes count here, but not for the quorum. */
const withoutVote = computed(() => {
  const nodes = connection.cluster ? viewNodes(connection.cluster, members.state) : [];
  return nodes.filter((view) => !view.node.isRemoved && (view.node.joins !== null || !view.isVoter)).length;
});
const glance = computed(() => members.state && glanceOf(members.state, connection.cluster !== null));
const alarms = computed(() => alarmsText(glance.value?.alarms ?? []));
/** Also red when the members' data differs or was deleted. */
const upTone = computed(() => {
  const isLosing = connection.cluster?.nodes.some(({ state }) => isLosingData(state));
  return !glance.value || members.divergence || isLosing ? 'text-danger' : toneOf(glance.value);
});
const running = computed(() => connection.cluster?.nodes.some(isAlive) ?? true);
const isAsking = computed(() =>
  (members.state?.rows ?? []).every(({ status, failure }) => status === null && failure === null),
);
/** Why nothing is known of what the members do: none was heard yet, they refuse the user, or none can be reached. */
const silence = computed(() => {
  if (connection.remote && members.failure) return 'unconnected';
  if (running.value && isAsking.value) return 'asking';
  return (connection.remote && health.value?.outage) ?? null;
});
const vacancy = computed(() => health.value?.vacancy ?? 'unknown');
function leaderHint({ headline, leader }: Health): string {
  if (headline.kind === 'stranger') return t('shell.status.strangerHint');
  return leader ? t('shell.status.leaderHint') : t(`shell.status.vacantHint.${vacancy.value}`);
}
const slow = computed(() => summary.value !== null && isSlowLink(summary.value));
</script>

<template>
  <footer
    class="flex h-6 shrink-0 items-center gap-4 overflow-hidden border-t border-line px-3 text-xs whitespace-nowrap text-ink-muted"
    :aria-label="t('shell.status.label')"
  >
    <template v-if="connection.cluster || connection.remote">
      <StatusFigure v-if="transportState === 'lost'" :hint="t('shell.status.unknownHint')" tone="text-warn">
        {{ t('shell.status.unknown') }}
      </StatusFigure>
      <StatusFigure
        v-else-if="silence"
        :hint="t(`shell.status.${silence}Hint`)"
        :tone="silence === 'asking' ? 'text-ink-muted' : 'text-warn'"
      >
        {{ t(`shell.status.${silence}`) }}
      </StatusFigure>
      <StatusFigure
        v-else-if="health && !members.state?.clusters"
        :hint="t('shell.status.upHint')"
        :tone="running ? upTone : 'text-ink-muted'"
      >
        {{ t('shell.status.up', { up: health.up, total: health.total }) }}
      </StatusFigure>
      <template v-if="health && summary && transportState !== 'lost' && running && !silence">
        <StatusFigure v-if="health.unasked > 0" :hint="t('shell.status.unaskedHint')">
          <b class="font-medium text-warn">{{
            t('shell.status.unasked', { n: formatNumber(health.unasked) })
          }}</b>
        </StatusFigure>
        <StatusFigure v-if="withoutVote > 0" :hint="t('shell.status.withoutVoteHint')">
          {{ t('shell.status.withoutVote', { n: withoutVote }) }}
        </StatusFigure>
        <StatusFigure v-if="health.stranded > 0" :hint="t('shell.status.cutOffHint')">
          <b class="font-medium text-warn">{{ t('shell.status.cutOff', { n: health.stranded }) }}</b>
        </StatusFigure>
        <StatusFigure v-else-if="health.stalled > 0" :hint="t('shell.status.stalledHint')">
          <b class="font-medium text-warn">{{ t('shell.status.stalled', { n: health.stalled }) }}</b>
        </StatusFigure>
        <StatusFigure v-if="alarms" :hint="t('shell.status.alarmHint')">
          <b class="font-medium text-danger">{{ t('shell.status.alarm', { alarms }) }}</b>
        </StatusFigure>
        <StatusFigure v-if="members.divergence" :hint="t('shell.status.divergedHint')">
          <b class="font-medium text-danger">{{ t('shell.status.diverged') }}</b>
        </StatusFigure>
        <StatusFigure v-if="members.state?.clusters" :hint="t('shell.status.clustersHint')">
          <b class="font-medium text-danger">{{ t('shell.status.clusters') }}</b>
        </StatusFigure>
        <StatusFigure v-else-if="!health.isLeaderHidden" :hint="leaderHint(health)">
          <b v-if="health.headline.kind === 'stranger'" class="font-medium text-warn">{{
            t('shell.status.stranger', { id: health.headline.id })
          }}</b>
          <template v-else-if="health.leader">
            <Crown class="size-3 text-leader" aria-hidden="true" />
            {{ t('shell.status.leader') }}
            <b class="max-w-64 truncate font-medium text-leader">{{ health.leader.name }}</b>
          </template>
          <b v-else class="font-medium text-warn">{{ t(`shell.status.vacant.${vacancy}`) }}</b>
        </StatusFigure>
        <StatusFigure v-if="summary.term" :hint="t('shell.status.termHint')">
          {{ t('shell.status.term') }} <b class="font-medium text-ink">{{ formatNumber(summary.term) }}</b>
        </StatusFigure>
        <StatusFigure v-if="summary.revision" :hint="t('shell.status.revisionHint')">
          {{ t('shell.status.revision') }}
          <b class="font-medium text-ink">{{ formatNumber(summary.revision) }}</b>
        </StatusFigure>
        <DatabaseFigure />
        <StatusFigure v-if="summary.roundTripMs !== null && slow" :hint="t('shell.status.slowHint')">
          <b class="font-medium text-warn">{{
            t('shell.status.slow', { rtt: formatMs(summary.roundTripMs) })
          }}</b>
        </StatusFigure>
        <StatusFigure v-else-if="summary.roundTripMs !== null" :hint="t('shell.status.roundTripHint')">
          {{ t('shell.status.roundTrip') }}
          <b class="font-medium text-ink">{{ formatMs(summary.roundTripMs) }}</b>
        </StatusFigure>
      </template>
    </template>
    <span v-else-if="connection.snapshot">{{ t('shell.status.snapshot') }}</span>
    <span v-else-if="connection.ready">{{ t('shell.status.none') }}</span>
    <span class="ml-auto flex items-center gap-3">
      <JournalStatus />
      <JobsStatus v-slot="{ job, close }">
        <ChangeButtons v-if="job.kind === 'applyChange'" :id="job.about.change" @opened="close" />
      </JobsStatus>
      <span v-if="transportState === 'lost'" class="font-medium text-warn">
        {{
          transportTrouble === 'unauthorized'
            ? t('shell.status.disconnected')
            : t('shell.status.reconnecting')
        }}
      </span>
      <span v-else-if="transportState === 'connecting'">{{ t('shell.status.connecting') }}</span>
      <span v-if="engineInfo" class="text-ink-faint">Quorate {{ engineInfo.version }}</span>
    </span>
  </footer>
</template>
