<script setup lang="ts">
import type { Client } from '@shared/contract/clients';
import type { Cluster } from '@shared/contract/local';
import { computed, nextTick, shallowRef, useTemplateRef } from 'vue';
import { registerCommands } from '../../actions/commands';
import { t } from '../../i18n/text';
import StoppedCluster from '../../members/StoppedCluster.vue';
import { useStoppedCluster } from '../../members/stopped';
import { engine } from '../../rpc/engine';
import { useLive } from '../../rpc/live';
import UiBanner from '../../ui/UiBanner.vue';
import UiFailure from '../../ui/UiFailure.vue';
import { useClientActions } from './client-actions';
import { showsCalls } from './state/client-text';
import ClientTable from './ClientTable.vue';
import ClusterStrip from './ClusterStrip.vue';
import ClientPane from './details/ClientPane.vue';
import FindingList from './FindingList.vue';
import CallLog from './log/CallLog.vue';
import NoClients from './NoClients.vue';
import SlowDown from './SlowDown.vue';
import { useClientsView } from './state/store';

/** The clients of one local cluster. The relay decodes calls while a stream is open, so no stream outlives this component. */
const { cluster } = defineProps<{ cluster: Cluster }>();
const { state, stale, error } = useLive((signal) =>
  engine.clients.state({ cluster: cluster.id }, { signal }),
);
const view = useClientsView();
const stopped = useStoppedCluster();
const table = useTemplateRef<{ readonly focus: () => void }>('table');

const clients = computed(() => state.value?.clients ?? []);
const selected = computed(() => clients.value.find(({ id }) => id === view.selected) ?? null);
const isEncrypted = computed(() => clients.value.some(({ protocols }) => protocols.includes('tls')));

/** The client whose delay is being asked for. */
const slowing = shallowRef<Client | null>(null);
const actions = useClientActions(cluster.id, (client) => (slowing.value = client));
registerCommands(() => actions.commands(t('clients.title'), selected.value));

/** The focus returns to where the user chose the client. */
function closeDetails(): void {
  view.selected = null;
  void nextTick(() => table.value?.focus());
}
</script>

<template>
  <div class="flex h-full min-h-0 flex-col bg-canvas">
    <StoppedCluster v-if="stopped" class="m-3" :cluster="stopped" />
    <ClusterStrip v-else :stale="stale && state !== null" />
    <UiFailure v-if="error !== null" class="m-3" :error="error" />
    <div v-if="state && clients.length > 0" class="flex min-h-0 flex-1">
      <div class="flex min-w-0 flex-1 flex-col overflow-y-auto">
        <ClientTable ref="table" :clients="clients" :more-ended="state.moreEnded" :actions="actions" />
        <FindingList :findings="state.findings" :clients="clients" />
        <UiBanner
          v-if="isEncrypted"
          class="m-3"
          tone="info"
          :title="t('clients.tls.title')"
          :text="t('clients.tls.text')"
        />
        <CallLog
          v-if="clients.some(showsCalls) || !isEncrypted"
          class="min-h-44 flex-1"
          :cluster="cluster.id"
          :clients="clients"
          :log="state.log"
        />
      </div>
      <ClientPane
        v-if="selected"
        :key="selected.id"
        class="w-[30%] max-w-[420px] min-w-64"
        :cluster="cluster.id"
        :client="selected"
        :actions="actions"
        @keydown.esc="closeDetails"
        @close="closeDetails"
      />
    </div>
    <div v-else-if="state && !stopped" class="min-h-0 flex-1 overflow-y-auto">
      <NoClients :cluster="cluster" />
    </div>
    <SlowDown v-if="slowing" :cluster="cluster.id" :client="slowing" @close="slowing = null" />
  </div>
</template>
