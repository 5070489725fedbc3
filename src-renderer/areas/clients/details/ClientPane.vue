<script setup lang="ts">
import type { Client } from '@shared/contract/clients';
import { computed } from 'vue';
import type { Actions } from '../../../actions/use-actions';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import { useLive } from '../../../rpc/live';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import UiSidePane from '../../../ui/UiSidePane.vue';
import { formatClock, formatNumber } from '../../../words/format';
import { processText, showsCalls } from '../state/client-text';
import ClientLeases from './ClientLeases.vue';
import ClientWatches from './ClientWatches.vue';
import PaneSection from './PaneSection.vue';

/** One client: the actions on it, and its watches, leases, connections and calls. */
const { cluster, client, actions } = defineProps<{
  cluster: string;
  client: Client;
  actions: Actions<Client>;
}>();
const emit = defineEmits<{ close: [] }>();
const { state: details, error } = useLive((signal) =>
  engine.clients.details({ cluster, client: client.id }, { signal }),
);
const buttons = computed(() => actions.menu(client).filter((item) => item.kind === 'item'));
</script>

<template>
  <UiSidePane :title="processText(client.process)" @close="emit('close')">
    <div class="flex min-h-0 flex-1 flex-col gap-3 overflow-y-auto p-3 text-sm">
      <div class="flex flex-wrap gap-1.5">
        <!-- Not `disabled`, which would take the focus from the button that the user has just pressed. -->
        <UiButton
          v-for="{ id, icon, label, hint, disabled } in buttons"
          :key="id"
          size="sm"
          class="aria-disabled:opacity-50"
          :icon="icon"
          :aria-disabled="disabled"
          :aria-description="hint"
          :data-hint="hint"
          @click="actions.run(id, client)"
          >{{ label }}</UiButton
        >
      </div>
      <p v-if="client.userAgent" class="font-mono text-xs wrap-anywhere text-ink-muted select-text">
        {{ client.userAgent }}
      </p>
      <UiFailure v-if="error !== null" :error="error" />
      <template v-if="details">
        <template v-if="showsCalls(client)">
          <ClientWatches :watches="details.watches" />
          <ClientLeases :leases="details.leases" />
        </template>
        <p v-else class="text-ink-muted">{{ t('clients.details.notDecoded') }}</p>
        <PaneSection :title="t('clients.column.connections')" :count="details.connections.length">
          <li
            v-for="{ id, member, protocol, openedAt, end } in details.connections"
            :key="id"
            class="flex gap-2"
          >
            <span translate="no">{{ member }}</span>
            <span class="text-ink-muted">{{ t(`clients.protocol.${protocol}`) }}</span>
            <span class="ml-auto text-right text-ink-muted">{{
              end
                ? t(`clients.connectionEnd.${end.by}`, { at: formatClock(end.at) })
                : t('clients.details.since', { at: formatClock(openedAt) })
            }}</span>
          </li>
        </PaneSection>
        <PaneSection
          v-if="showsCalls(client)"
          :title="t('clients.column.calls')"
          :count="details.methods.length"
        >
          <li v-for="{ method, calls } in details.methods" :key="method" class="flex justify-between gap-2">
            <span class="truncate font-mono text-xs">{{ method }}</span>
            <span class="tabular-nums">{{ formatNumber(calls) }}</span>
          </li>
        </PaneSection>
      </template>
    </div>
  </UiSidePane>
</template>
