<script setup lang="ts">
import { Eye } from '@lucide/vue';
import { computed, ref, useId, useTemplateRef } from 'vue';
import { registerCommands } from '../../actions/commands';
import { pauseOnSpace } from '../../lists/log/pause-key';
import StoppedCluster from '../../members/StoppedCluster.vue';
import { useStoppedCluster } from '../../members/stopped';
import { t } from '../../i18n/text';
import { useConnection } from '../../connection/current';
import { useConnectionDialog } from '../../connection/dialog';
import FirstConnection from '../../members/FirstConnection.vue';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiEmpty from '../../ui/UiEmpty.vue';
import UiFailure from '../../ui/UiFailure.vue';
import { useAlerts } from './alerts/alerts';
import CloseWatch from './CloseWatch.vue';
import NewWatch from './NewWatch.vue';
import { useWatches } from './watches';
import WatchLog from './WatchLog.vue';
import WatchTabs from './WatchTabs.vue';
import WatchTools from './WatchTools.vue';

/** What changes in the connection, as it happens: any number of watches, one of them shown. */
const connection = useConnection();
const watches = useWatches();
const alerts = useAlerts();
const stopped = useStoppedCluster();
const panel = useId();
const isStarting = useConnectionDialog();
const newWatch = useTemplateRef<{ readonly watchAll: (first?: string) => Promise<void> }>('newWatch');
const log = useTemplateRef<{ readonly focusSearch: () => void }>('log');

function togglePause(): void {
  if (watches.current) void watches.togglePause(watches.current);
}

/** The watch to close although it has changes, files or alerts. */
const closing = ref<string | null>(null);
const asked = computed(() => watches.watches.find(({ id }) => id === closing.value));
function close(id: string): void {
  const isUsed = watches.watches.some((each) => each.id === id && each.received + each.files.length > 0);
  if (isUsed || alerts.of(id).length > 0) closing.value = id;
  else void watches.stop(id);
}

const onSpace = pauseOnSpace(togglePause);

registerCommands(() => {
  const group = t('watch.command.group');
  const enabled = () => watches.current !== null;
  const current = () => watches.current?.id ?? '';
  return [
    {
      id: 'watch.new',
      group,
      title: t('watch.command.new'),
      run: () => (isStarting.value = true),
    },
    {
      id: 'watch.history',
      group,
      title: t('watch.command.history'),
      run: () => void newWatch.value?.watchAll('1'),
    },
    { id: 'watch.pause', group, title: t('watch.command.pause'), enabled, run: togglePause },
    {
      id: 'watch.find',
      group,
      title: t('watch.command.find'),
      shortcut: 'Mod+F',
      enabled,
      run: () => log.value?.focusSearch(),
    },
    {
      id: 'watch.clear',
      group,
      title: t('watch.command.clear'),
      enabled,
      run: () => void watches.clear(current()),
    },
    {
      id: 'watch.close',
      group,
      title: t('watch.command.close'),
      enabled,
      run: () => close(current()),
    },
  ];
});
</script>

<template>
  <UiEmpty
    v-if="watches.connection === null && connection.ready"
    :icon="Eye"
    :title="t('watch.empty.noConnection')"
    :text="t('watch.empty.noConnectionText')"
  >
    <template #actions>
      <FirstConnection />
    </template>
  </UiEmpty>
  <div v-else class="flex h-full min-h-0 flex-col bg-canvas">
    <StoppedCluster v-if="stopped" class="m-3" :cluster="stopped" />
    <UiFailure v-else-if="watches.error !== null" class="m-3" :error="watches.error" />
    <UiFailure v-if="watches.state?.problem" class="m-3" tone="warn" :error="watches.state.problem" />
    <template v-if="watches.current">
      <WatchTabs
        :watches="watches.watches"
        :current="watches.current.id"
        :panel="panel"
        :stale="watches.stale"
        @select="watches.select"
        @close="close"
        @start="isStarting = true"
      >
        <WatchTools :key="watches.current.id" :watch="watches.current" />
      </WatchTabs>
      <WatchLog
        :id="panel"
        ref="log"
        role="tabpanel"
        :aria-labelledby="`${panel}-${watches.current.id}`"
        class="flex-1"
        :info="watches.current"
        @keydown.space="onSpace"
      />
    </template>
    <UiEmpty
      v-else-if="watches.state"
      :icon="Eye"
      :title="t('watch.empty.noWatch')"
      :text="t('watch.empty.noWatchText')"
    >
      <template #actions>
        <UiButton variant="primary" :icon="Eye" @click="newWatch?.watchAll()">{{
          t('watch.empty.all')
        }}</UiButton>
        <UiButton @click="isStarting = true">{{ t('watch.open') }}</UiButton>
      </template>
    </UiEmpty>
    <NewWatch ref="newWatch" :key="JSON.stringify(watches.connection)" v-model:open="isStarting" />
    <CloseWatch :watch="asked" @done="closing = null" />
  </div>
</template>
