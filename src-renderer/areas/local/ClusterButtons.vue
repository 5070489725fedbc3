<script setup lang="ts">
import { isRunning } from '@shared/local/running';
import { Play, Square } from '@lucide/vue';
import { computed } from 'vue';
import { t } from '../../i18n/text';
import UiButton from '../../ui/buttons/UiButton.vue';
import { pausedNodes, stoppedNodes, useClusterActions } from './cluster-actions';
import { actionIcons } from './node/action-look';
import { useNodes } from './node/use-nodes';
import { useClusters } from './state/clusters';

/** What can be done to all of a cluster. */
const clusters = useClusters();
const { cluster, leader } = useNodes();
const { run, disabledReason } = useClusterActions();

const isBusy = (with_: 'start' | 'stop') => clusters.busy(`${with_} ${cluster.value?.id ?? ''}`);
const starting = computed(() => cluster.value?.busy === 'starting' || isBusy('start'));
const stopping = computed(() => cluster.value?.busy === 'stopping' || isBusy('stop'));
</script>

<template>
  <span class="flex-1" />
  <span v-if="cluster?.busy === 'deleting'" class="text-ink-muted">{{ t('local.header.deleting') }}</span>
  <template v-else-if="cluster">
    <!-- "Resume" and "Start" come and go. They are first, so that no other button moves to where the user just
         clicked. -->
    <UiButton
      v-if="pausedNodes(cluster).length > 0"
      :icon="actionIcons.resume"
      @click="run('resumeAll', cluster)"
      >{{ t('local.command.resumeAll') }}</UiButton
    >
    <UiButton
      v-if="stoppedNodes(cluster).length > 0"
      variant="primary"
      :icon="Play"
      :busy="starting"
      :disabled="stopping"
      @click="run(isRunning(cluster) ? 'startRest' : 'start', cluster)"
    >
      {{ isRunning(cluster) ? t('local.header.startRest') : t('local.header.start') }}
    </UiButton>
    <UiButton
      class="destroys"
      :icon="actionIcons.kill"
      :disabled="disabledReason('killLeader', cluster) !== null"
      :title="
        disabledReason('killLeader', cluster) ?? t('local.header.killLeaderHint', { node: leader?.name })
      "
      @click="run('killLeader', cluster)"
    >
      {{ t('local.header.killLeader') }}
    </UiButton>
    <UiButton
      :icon="Square"
      :busy="stopping"
      :disabled="disabledReason('stop', cluster) !== null"
      @click="run('stop', cluster)"
    >
      {{ t('local.command.stop') }}
    </UiButton>
  </template>
</template>
