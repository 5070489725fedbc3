<script setup lang="ts">
import { ChartGantt } from '@lucide/vue';
import { runCommand } from '../../actions/commands';
import { nameOf } from '../../connection/choice';
import { useConnection } from '../../connection/current';
import { t } from '../../i18n/text';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiEmpty from '../../ui/UiEmpty.vue';
import LiveTimeline from './LiveTimeline.vue';

/** The timeline of the window's connection, in the dock. */
const connection = useConnection();
</script>

<template>
  <LiveTimeline
    v-if="connection.ref"
    :key="nameOf(connection.ref)"
    :connection="connection.ref"
    :name="connection.name"
  />
  <UiEmpty
    v-else-if="connection.ready"
    :icon="ChartGantt"
    :title="t('timeline.empty.noCluster')"
    :text="t('timeline.empty.noClusterText')"
  >
    <template #actions>
      <UiButton @click="runCommand('local.new')">{{ t('logs.empty.create') }}</UiButton>
    </template>
  </UiEmpty>
</template>
