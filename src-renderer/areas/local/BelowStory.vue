<script setup lang="ts">
import { holdsData, isDownOnPurpose } from '@shared/local/running';
import { isApart } from '@shared/local/sides';
import { computed } from 'vue';
import { t } from '../../i18n/text';
import UiFailure from '../../ui/UiFailure.vue';
import UiButton from '../../ui/buttons/UiButton.vue';
import { useClusterActions } from './cluster-actions';
import FaultBar from './faults/FaultBar.vue';
import { useNodes } from './node/use-nodes';
import { failsBySetup } from './obstacle';

/** What lasts and has a way back: the faults of links, and a lost majority whose data may be gone. */
const { cluster, nodes, health } = useNodes();
const { menu } = useClusterActions();

const ways = computed(() => {
  if (!cluster.value || !health.value || isApart(cluster.value)) return [];
  if (cluster.value.nodes.every(({ state }) => failsBySetup(state))) return [];
  const { headline, quorum } = health.value;
  const resting = nodes.value.filter(({ isVoter, node }) => isVoter && isDownOnPurpose(node.state));
  const hasFallen = headline.kind === 'fallen' && resting.length < quorum.needed;
  const isLost = hasFallen || (headline.kind === 'no-leader' && quorum.kind !== 'held');
  if (!isLost) return [];
  const hasData = cluster.value.nodes.some(holdsData);
  return menu(cluster.value, hasData ? ['recover', 'restore'] : ['restore']).filter(
    (item) => item.kind === 'item',
  );
});
const lacksData = computed(() => health.value?.obstacle?.kind === 'data');
</script>

<template>
  <FaultBar />
  <!-- Neither a restore nor a recovery works without the folder. -->
  <UiFailure
    v-if="cluster?.isFolderGone"
    class="mx-3 mb-2 shrink-0"
    :error="{ code: 'CLUSTER_FOLDER_GONE', data: { path: cluster.folder } }"
  />
  <section
    v-else-if="ways.length > 0"
    class="flex shrink-0 flex-wrap items-center gap-2 px-3 pb-2 text-ink-muted"
    :aria-label="t('local.recovery.lost.label')"
  >
    <span>{{ t(lacksData ? 'local.recovery.lost.lacksData' : 'local.recovery.lost.text') }}</span>
    <UiButton
      v-for="way in ways"
      :key="way.id"
      size="sm"
      :icon="way.icon"
      :disabled="way.disabled"
      @click="way.run"
    >
      {{ way.label }}
    </UiButton>
  </section>
</template>
