<script setup lang="ts">
import { SearchX, Timer } from '@lucide/vue';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { isAccessDenied } from '@shared/contract/base/refusals';
import type { LeaseRow } from '@shared/contract/leases';
import { computed, nextTick, ref, useTemplateRef } from 'vue';
import { writeRefusal } from '../../connection/refusal';
import StoppedCluster from '../../members/StoppedCluster.vue';
import { useReadDelay } from '../../members/lost-quorum';
import { useLastingFailure } from '../../members/lasting-failure';
import { useStoppedCluster } from '../../members/stopped';
import { recogniseStore } from '../../connection/store-kind';
import { t } from '../../i18n/text';
import { registerCommands } from '../../actions/commands';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiEmpty from '../../ui/UiEmpty.vue';
import UiFailure from '../../ui/UiFailure.vue';
import ListView from '../../lists/ListView.vue';
import { useLeaseClock } from './time/clock';
import { leaseCell } from './columns';
import { type LeaseSubject, useLeaseActions, useShownActions } from './lease-actions';
import EndedKeepAlives from './EndedKeepAlives.vue';
import GrantLease from './GrantLease.vue';
import LeaseDetails from './LeaseDetails.vue';
import { useLeaseList } from './lease-list';
import LeaseLine from './LeaseLine.vue';
import LeaseNews from './LeaseNews.vue';
import LeaseToolbar from './LeaseToolbar.vue';
import RevokeLease from './revoke/RevokeLease.vue';
import RevokeShown from './revoke/RevokeShown.vue';
import { useLeases } from './store';

/** The leases of one connection with their countdowns, and the details of the chosen one. */
const { connection } = defineProps<{ connection: ConnectionRef }>();
// The dialogs that revoke warn of a Kubernetes store.
void recogniseStore(connection);
const stopped = useStoppedCluster();
const leases = useLeases();
const clock = useLeaseClock();
const { name, list, columns, active, choose } = useLeaseList();
const { length, version, stale, error } = list;
const toolbar = useTemplateRef<{ readonly focusSearch: () => void }>('toolbar');
const lines = useTemplateRef<{ readonly focus: () => void }>('lines');

const granting = ref(false);
/** The lease that a dialog asks about. */
const revoking = ref<string | null>(null);
const isRevoking = ref(false);
const actions = useLeaseActions((id) => {
  revoking.value = id;
  isRevoking.value = true;
});
const isRevokingShown = ref(false);
const shownActions = useShownActions(() => (isRevokingShown.value = true));
/** The lease whose details are open, as the palette needs it. */
const chosen = computed<LeaseSubject | null>(() => {
  const id = leases.selected;
  const keepAlive = leases.state?.keepAlives.find((each) => each.id === id)?.state ?? null;
  return id === null ? null : { id, keepAlive };
});
registerCommands(() => {
  const group = t('leases.title');
  return [
    {
      id: 'leases.grant',
      group,
      title: t('leases.command.grant'),
      shortcut: 'Mod+G',
      disabledReason: writeRefusal,
      run: () => (granting.value = true),
    },
    {
      id: 'leases.find',
      group,
      title: t('leases.command.find'),
      shortcut: 'Mod+F',
      run: () => toolbar.value?.focusSearch(),
    },
    ...actions.commands(group, chosen.value),
    ...shownActions.commands(group, length.value),
  ];
});
const phase = computed(() => leases.state?.phase ?? null);
const readDelay = useReadDelay();
const refused = computed(() => {
  if (phase.value?.kind === 'failing') return phase.value.failure;
  return phase.value?.kind === 'loading' ? readDelay.value : null;
});
const lasting = useLastingFailure(() => (stale.value ? null : refused.value));
/** Leaves out temporary trouble: the toolbar reports that as long as there are rows to show. */
const trouble = computed(() => {
  if (refused.value === null) return null;
  const { code } = refused.value;
  const lasts = isAccessDenied(code) || code === 'TOO_OLD_FOR';
  return lasts || length.value === 0 ? refused.value : lasting.value;
});
const isEmpty = computed(() => {
  if (length.value > 0 || version.value === 0 || leases.state?.phase.kind !== 'live') return false;
  return leases.search.trim() === '' ? leases.state.count === 0 : leases.state.unread === 0;
});

const remainingOf = (lease: LeaseRow | undefined) => (lease ? clock.remaining(lease) : null);

function onKeydown(event: KeyboardEvent): void {
  const lease = chosen.value;
  if (lease === null) return;
  if (event.key === 'Delete') actions.run('revoke', lease);
  else if (event.key === 'Escape') leases.selected = null;
  else return;
  event.preventDefault();
}

/** The focus returns to where the user chose the lease. */
function closeDetails(): void {
  leases.selected = null;
  void nextTick(() => lines.value?.focus());
}
</script>

<template>
  <div class="flex h-full min-h-0 flex-col bg-canvas">
    <LeaseToolbar
      ref="toolbar"
      :actions="shownActions"
      :length="length"
      :stale="stale && version > 0"
      @grant="granting = true"
    />
    <EndedKeepAlives class="m-3" />
    <StoppedCluster v-if="stopped" class="m-3" :cluster="stopped" />
    <div v-else-if="error !== null || trouble !== null" class="m-3">
      <UiFailure tone="warn" :error="error ?? trouble" />
      <p v-if="trouble?.code === 'PERMISSION_DENIED'" class="mt-1 text-sm text-ink-muted">
        {{ t('leases.denied') }}
      </p>
    </div>
    <div class="flex min-h-0 flex-1">
      <div class="flex min-w-0 flex-1 flex-col">
        <ListView
          v-if="length > 0"
          ref="lines"
          :active="active"
          :list="list"
          :label="t('leases.list')"
          :columns="columns"
          :cell-of="(lease, column) => leaseCell(lease, column, remainingOf(lease), leases.isUnanswered)"
          :copy-row="(lease) => actions.run('copyId', lease)"
          :menu-of="actions.menu"
          @update:active="choose"
          @type="toolbar?.focusSearch()"
          @keydown="onKeydown"
        >
          <template #row="{ row, columns: shown }">
            <LeaseLine
              :row="row"
              :remaining-ms="remainingOf(row)"
              :is-unanswered="leases.isUnanswered"
              :columns="shown"
            />
          </template>
        </ListView>
        <UiEmpty
          v-else-if="isEmpty && leases.search.trim() !== ''"
          :icon="SearchX"
          :title="t('leases.empty.noMatch')"
          :text="t('leases.empty.noMatchText')"
        >
          <template #actions>
            <UiButton @click="leases.search = ''">{{ t('ui.clearSearch') }}</UiButton>
          </template>
        </UiEmpty>
        <UiEmpty
          v-else-if="isEmpty"
          :icon="Timer"
          :title="t('leases.empty.none')"
          :text="t('leases.empty.noneText')"
        >
          <template #actions>
            <UiButton variant="primary" :refusal="writeRefusal()" @click="granting = true">{{
              t('leases.grant.open')
            }}</UiButton>
          </template>
        </UiEmpty>
        <p
          v-else-if="!stopped && trouble === null && error === null"
          class="p-3 text-ink-muted"
          role="status"
        >
          {{ t('leases.loading') }}
        </p>
      </div>
      <LeaseDetails
        v-if="leases.selected !== null"
        :key="leases.selected"
        class="w-[38%] max-w-[460px] min-w-80"
        :connection="connection"
        :lease="leases.selected"
        :is-refused="refused !== null"
        :clock="clock"
        :actions="actions"
        @keydown.esc="closeDetails"
        @close="closeDetails"
      />
    </div>
    <LeaseNews :connection="connection" />
    <RevokeShown
      v-if="isRevokingShown"
      v-model:open="isRevokingShown"
      :connection="connection"
      :list="name"
      :search="leases.search.trim()"
    />
    <GrantLease v-model:open="granting" :connection="connection" @granted="(id) => (leases.selected = id)" />
    <RevokeLease
      v-if="revoking !== null"
      :key="revoking + String(isRevoking)"
      v-model:open="isRevoking"
      :connection="connection"
      :lease="revoking"
      @revoked="leases.selected = null"
    />
  </div>
</template>
