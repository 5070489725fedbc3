<script setup lang="ts">
import { computed } from 'vue';
import { useConnection } from '../../connection/current';
import { t } from '../../i18n/text';
import { useAreas } from '../../navigation/area';
import { isPresenting } from '../../navigation/presenting';
import { transportState } from '../../rpc/engine';
import ClusterStage from './ClusterStage.vue';
import ClusterView from './ClusterView.vue';

/** The cluster that is shown, as its kind of connection knows it; where to begin while there is none. */
const connection = useConnection();
const areas = useAreas();

const kind = computed(
  () => areas.find(({ clusterKind }) => clusterKind?.kind === connection.kind)?.clusterKind,
);
const start = areas.find((area) => area.start)?.start;
const snapshotView = areas.find((area) => area.ofSnapshot)?.ofSnapshot?.view;
const notices = areas.flatMap(({ notice }) => notice ?? []);
</script>

<template>
  <div class="@container flex h-full min-h-0 flex-col overflow-y-auto bg-canvas">
    <component :is="notice" v-for="(notice, index) in isPresenting ? [] : notices" :key="index" />
    <ClusterStage
      v-if="kind && isPresenting && transportState !== 'lost'"
      :key="`stage ${kind.kind}`"
      :kind="kind"
    />
    <ClusterView v-else-if="kind" :key="kind.kind" :kind="kind" />
    <component :is="snapshotView" v-else-if="connection.snapshot" />
    <component :is="start" v-else-if="connection.ready" class="flex-1" />
    <p v-else class="m-auto text-ink-muted" role="status">{{ t('members.loading') }}</p>
  </div>
</template>
