<script setup lang="ts">
import { Crown } from '@lucide/vue';
import { strandedNodes } from '@shared/contract/local';
import { votersOf } from '@shared/contract/members';
import { isAlive, isLosingData } from '@shared/local/running';
import { computed } from 'vue';
import { formatList } from '../../i18n/list';
import { t } from '../../i18n/text';
import { alarmsOf, hiddenAlarmsOf } from '../../members/alarms';
import { isSlowLink } from '../../members/figures';
import { formatBytes, formatMs, formatNumber, formatQuota, formatUsed } from '../../words/format';
import { useMembers } from '../../members/members';
import { lacksQuorum, leaderNamed, quorumOfNodes, viewNodes } from '../../members/nodes';
import { isVoter } from '../../members/role';
import { useConnection } from '../../connection/current';
import { conditionOf, unaskedVoters } from '../../members/remote-members';
import JobsStatus from '../../jobs/JobsStatus.vue';
import { engineInfo, link, linkTrouble } from '../../rpc/engine';
import StatusFigure from './StatusFigure.vue';
import { expectedOf, expectedOfRemote, summarise, type Summary } from './summary';

/** What is true now of what the window is connected to, in one line. */
const connection = useConnection();
const members = useMembers();
const summary = computed((): Summary | null => {
  const { cluster } = connection;
  if (cluster) {
    const { state } = members;
    const nodes = viewNodes(cluster, state);
    const leader = leaderNamed(nodes, state);
    // A node that was removed while it was cut off still answers, and a paused one takes a while to miss a call.
    const absent = cluster.nodes.flatMap((node) =>
      node.isRemoved || node.state.kind === 'paused' ? node.clientUrl : [],
    );
    const rows = state?.rows.filter(({ endpoint }) => !absent.includes(endpoint)) ?? [];
    const told = summarise(expectedOf(cluster), state && { ...state, rows, leader });
    return lacksQuorum(nodes, quorumOfNodes(nodes, state, cluster)) ? { ...told, vacancy: 'noQuorum' } : told;
  }
  if (!connection.remote) return null;
  return summarise(expectedOfRemote(members.state), members.state);
});
/** How many voting members are not nodes of the local cluster, or have no endpoint in the connection. */
const unasked = computed(() =>
  connection.cluster
    ? (votersOf(members.state) ?? []).filter(({ node }) => node === null).length
    : unaskedVoters(members.state),
);
/** How many local nodes are kept from the leader by cut links. After a one-way cut, they still name it. */
const cutOff = computed(() =>
  connection.cluster ? strandedNodes(connection.cluster, summary.value?.leader ?? null).length : 0,
);
/** How many local nodes count here, but not for the quorum. */
const withoutVote = computed(() => {
  const nodes = connection.cluster ? viewNodes(connection.cluster, members.state) : [];
  return nodes.filter((view) => !view.node.isRemoved && (view.node.joins !== null || !isVoter(view))).length;
});
/** etcd's names of the alarms that are raised; empty for none. */
const alarms = computed(() => {
  const kinds = [...alarmsOf(members.state).map(({ alarm }) => alarm.kind), ...hiddenAlarmsOf(members.state)];
  return formatList([...new Set(kinds)].map((kind) => kind.toUpperCase()));
});
/**
 * Green: every member that is asked answers and follows a leader. Red: half of them or fewer answer, an alarm is raised, or their data differs or was deleted.
 */
const upTone = computed(() => {
  const { up, total, led, stalled } = summary.value ?? { up: 0, total: 0, led: false, stalled: 0 };
  const isLosing = connection.cluster?.nodes.some(({ state }) => isLosingData(state));
  if (alarms.value || members.divergence || isLosing) return 'text-danger';
  if (up === total && led && cutOff.value === 0 && stalled === 0) return 'text-ok';
  return up > total / 2 ? 'text-warn' : 'text-danger';
});
const running = computed(() => connection.cluster?.nodes.some(isAlive) ?? true);
const isAsking = computed(() =>
  (members.state?.rows ?? []).every(({ status, failure }) => status === null && failure === null),
);
/** Why nothing is known of what the members do: none was heard yet, they refuse the user, or none can be reached. */
const silence = computed(() => {
  if (connection.remote && members.failure) return 'unconnected';
  if (running.value && isAsking.value) return 'asking';
  const condition = connection.remote ? conditionOf(members.state) : null;
  if (condition?.kind !== 'dead') return null;
  if (condition.signIn) return 'signIn';
  return condition.answers ? 'unusable' : 'unreachable';
});
function leaderHint({ leader, stranger, vacancy }: Summary): string {
  if (stranger) return t('shell.status.strangerHint');
  return leader === null ? t(`shell.status.vacantHint.${vacancy}`) : t('shell.status.leaderHint');
}
const slow = computed(() => summary.value !== null && isSlowLink(summary.value));
const db = computed(() => {
  const { dbSize, quota } = summary.value ?? { dbSize: null, quota: null };
  if (dbSize === null) return null;
  return quota === null
    ? formatBytes(dbSize)
    : t('shell.status.dbOf', { size: formatUsed(dbSize, quota), quota: formatQuota(quota) });
});
</script>

<template>
  <footer
    class="flex h-6 shrink-0 items-center gap-4 overflow-hidden border-t border-line px-3 text-xs whitespace-nowrap text-ink-muted"
    :aria-label="t('shell.status.label')"
  >
    <template v-if="summary">
      <StatusFigure v-if="link === 'lost'" :hint="t('shell.status.unknownHint')" tone="text-warn">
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
        v-else-if="!members.state?.clusters"
        :hint="t('shell.status.upHint')"
        :tone="running ? upTone : 'text-ink-muted'"
      >
        {{ t('shell.status.up', { up: summary.up, total: summary.total }) }}
      </StatusFigure>
      <template v-if="link !== 'lost' && running && !silence">
        <StatusFigure v-if="unasked > 0" :hint="t('shell.status.unaskedHint')">
          {{ t('shell.status.unasked', { n: formatNumber(unasked) }, unasked) }}
        </StatusFigure>
        <StatusFigure v-if="withoutVote > 0" :hint="t('shell.status.withoutVoteHint')">
          {{ t('shell.status.withoutVote', { n: withoutVote }) }}
        </StatusFigure>
        <StatusFigure v-if="cutOff > 0" :hint="t('shell.status.cutOffHint')">
          <b class="font-medium text-warn">{{ t('shell.status.cutOff', { n: cutOff }) }}</b>
        </StatusFigure>
        <StatusFigure v-else-if="summary.stalled > 0" :hint="t('shell.status.stalledHint')">
          <b class="font-medium text-warn">{{ t('shell.status.stalled', { n: summary.stalled }) }}</b>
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
        <StatusFigure v-else-if="summary.told" :hint="leaderHint(summary)">
          <b v-if="summary.stranger" class="font-medium text-warn">{{
            t('shell.status.stranger', { id: summary.leader })
          }}</b>
          <template v-else-if="summary.leader">
            <Crown class="size-3 text-leader" aria-hidden="true" />
            {{ t('shell.status.leader') }}
            <b class="max-w-64 truncate font-medium text-leader">{{ summary.leader }}</b>
          </template>
          <b v-else class="font-medium text-warn">{{ t(`shell.status.vacant.${summary.vacancy}`) }}</b>
        </StatusFigure>
        <StatusFigure v-if="summary.term" :hint="t('shell.status.termHint')">
          {{ t('shell.status.term') }} <b class="font-medium text-ink">{{ formatNumber(summary.term) }}</b>
        </StatusFigure>
        <StatusFigure v-if="summary.revision" :hint="t('shell.status.revisionHint')">
          {{ t('shell.status.revision') }}
          <b class="font-medium text-ink">{{ formatNumber(summary.revision) }}</b>
        </StatusFigure>
        <StatusFigure v-if="db" :hint="t('shell.status.dbHint')">
          {{ t('shell.status.db') }} <b class="font-medium text-ink">{{ db }}</b>
        </StatusFigure>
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
    <span v-else-if="connection.ready">{{ t('shell.status.none') }}</span>
    <span class="ml-auto flex items-center gap-3">
      <JobsStatus />
      <span v-if="link === 'lost'" class="font-medium text-warn">
        {{ linkTrouble === 'unauthorized' ? t('shell.status.disconnected') : t('shell.status.reconnecting') }}
      </span>
      <span v-else-if="link === 'connecting'">{{ t('shell.status.connecting') }}</span>
      <span v-if="engineInfo" class="text-ink-faint">Quorate {{ engineInfo.version }}</span>
    </span>
  </footer>
</template>
