<script setup lang="ts">
import type { Cluster } from '@shared/contract/local';
import { isServing } from '@shared/contract/nodes';
import { enablesV2 } from '@shared/etcd/flags';
import { losingNodes } from '@shared/local/losing-data';
import { computed } from 'vue';
import { formatList } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import UiProgress from '../../../ui/UiProgress.vue';

/** What it costs to bring a cluster back, what is about to happen, and how far that is. Slot: what else it costs. */
const { cluster, begins, lost, busy } = defineProps<{
  cluster: Cluster;
  /** With what the new cluster begins. */
  begins: string;
  /** Which writes are lost. */
  lost: string;
  busy: boolean;
}>();
const losing = computed(() => losingNodes(cluster.nodes));
const removed = computed(() => cluster.nodes.filter(({ isRemoved }) => isRemoved).map(({ name }) => name));
const up = computed(
  () => cluster.nodes.filter(({ state, joins }) => isServing(state) && joins === null).length,
);
const progress = computed(() =>
  t('local.recovery.progress', { up: up.value, n: cluster.nodes.length }, cluster.nodes.length),
);
</script>

<template>
  <p class="text-warn">{{ lost }}</p>
  <p v-if="enablesV2(cluster.tuning.extraFlags)" class="text-warn">{{ t('local.recovery.v2') }}</p>
  <p v-if="removed.length > 0" class="text-warn">
    {{ t('local.recovery.rejoins', { nodes: formatList(removed) }, removed.length) }}
  </p>
  <slot />
  <ol class="flex list-decimal flex-col gap-1 pl-5">
    <li>{{ t('local.recovery.stops') }}</li>
    <li>{{ begins }}</li>
    <li v-if="cluster.nodes.length > 1">{{ t('local.recovery.join') }}</li>
  </ol>
  <p>{{ t('local.recovery.also') }}</p>
  <p v-if="losing.length > 0" class="text-warn">
    {{ t('local.recovery.unsafe', { nodes: formatList(losing) }) }}
  </p>
  <p v-else>{{ t('local.recovery.safe') }}</p>
  <div v-if="busy" class="flex flex-col gap-1 text-xs text-ink-muted">
    <p role="status">{{ progress }}</p>
    <UiProgress :value="up" :max="cluster.nodes.length" :label="progress" />
  </div>
</template>
