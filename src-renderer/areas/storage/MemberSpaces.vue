<script setup lang="ts">
import { isAlive } from '@shared/local/running';
import { computed } from 'vue';
import { runCommand } from '../../actions/commands';
import { useConnection } from '../../connection/current';
import { failureText } from '../../i18n/failure-text';
import { t } from '../../i18n/text';
import JobProgress from '../../jobs/JobProgress.vue';
import { namesOf } from '../../members/alarms';
import StoppedCluster from '../../members/StoppedCluster.vue';
import { useMaintenanceJob } from '../../jobs/maintenance-job';
import { useStorage } from '../../members/storage';
import UiBanner from '../../ui/UiBanner.vue';
import UiFailure from '../../ui/UiFailure.vue';
import UiButton from '../../ui/buttons/UiButton.vue';
import { formatDateTime } from '../../words/format';
import { useMaintenance } from './maintenance';
import SpaceBar from './SpaceBar.vue';

/** The space of each member, and the jobs that free some. */
const connection = useConnection();
const storage = useStorage();
const latest = useMaintenanceJob();
const maintenance = useMaintenance();

const VERDICT_TONES = { agree: 'ok', partial: 'warn', differ: 'danger' } as const;
const members = computed(() => storage.state?.members ?? []);
const live = computed(() => storage.state?.live ?? null);
const stopped = computed(() => (connection.cluster?.nodes.some(isAlive) ? null : connection.cluster));
const failure = computed(() => storage.error ?? storage.state?.hindrance);
/** Why bars are missing or uncertain. A member does not answer during its own defragmentation. */
const notes = computed(() => {
  const { unreached = [], hindrance = null } = storage.state ?? {};
  const isMissing = hindrance?.code === 'MEMBER_UNHEALTHY' && !latest.runs('defragment');
  const sources = (['assumed', 'unknown', 'off'] as const).filter((source) =>
    members.value.some(({ quotaSource }) => quotaSource === source),
  );
  return [
    ...(isMissing || hindrance?.code === 'THROUGH_PROXY' ? [failureText(hindrance).what] : []),
    ...(unreached.length > 0
      ? [t('storage.unreached', { members: namesOf(unreached.map((name) => ({ name }))) })]
      : []),
    ...sources.map((source) => t(`storage.quota.${source}`)),
  ];
});
</script>

<template>
  <section class="flex flex-col gap-3" :aria-label="t('storage.heading')">
    <div class="flex flex-wrap items-center gap-2">
      <h3 class="mr-auto text-sm font-semibold">{{ t('storage.heading') }}</h3>
      <UiButton size="sm" :refusal="maintenance.refusal" @click="maintenance.dialog = 'compact'">{{
        t('storage.compact.open')
      }}</UiButton>
      <UiButton size="sm" :refusal="maintenance.refusal" @click="maintenance.dialog = 'defragment'">{{
        t('storage.defragment.open')
      }}</UiButton>
      <UiButton
        size="sm"
        :data-hint="t('storage.hashesHint')"
        :refusal="maintenance.compareRefusal"
        :busy="maintenance.isComparing"
        @click="maintenance.compare"
        >{{ t('members.hashes.compare') }}</UiButton
      >
    </div>
    <JobProgress v-if="maintenance.notice" :key="maintenance.notice.id" :job="maintenance.notice" />
    <UiBanner
      v-if="maintenance.verdict"
      :tone="VERDICT_TONES[maintenance.verdict.kind]"
      :title="maintenance.verdict.text"
    />
    <template v-if="members.length > 0">
      <ul class="flex flex-col gap-4">
        <SpaceBar
          v-for="member in members"
          :key="member.memberId"
          :member="member"
          :live-bytes="live?.bytes ?? null"
        />
      </ul>
      <p v-for="note in notes" :key="note" class="text-xs text-ink-muted">{{ note }}</p>
      <p class="flex flex-wrap items-center gap-2 text-xs text-ink-muted">
        {{ live ? t('storage.measured', { time: formatDateTime(live.at) }) : t('storage.unmeasured') }}
        <UiButton
          v-if="!live && !connection.remote?.namespace"
          size="sm"
          variant="ghost"
          @click="runCommand('usage.scan')"
          >{{ t('storage.measure') }}</UiButton
        >
      </p>
    </template>
    <StoppedCluster v-else-if="stopped" :cluster="stopped" />
    <UiFailure v-else-if="failure && !latest.runs('defragment')" :error="failure" />
    <p v-else class="text-ink-muted" role="status">{{ t('storage.asking') }}</p>
  </section>
</template>
