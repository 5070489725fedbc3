<script setup lang="ts">
import { leaseText } from '@shared/lease-id';
import { Copy, HeartPulse, RotateCw, Square, Trash2, X } from '@lucide/vue';
import type { LeaseRow } from '@shared/contract/leases';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { computed } from 'vue';
import { t } from '../../i18n/text';
import type { Actions } from '../../actions/use-actions';
import { failureText } from '../../i18n/failure-text';
import { engine } from '../../rpc/engine';
import { useLiveOf } from '../../rpc/live';
import UiBanner from '../../ui/UiBanner.vue';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiFailure from '../../ui/UiFailure.vue';
import UiIconButton from '../../ui/buttons/UiIconButton.vue';
import { formatClock, formatNumber } from '../../words/format';
import AttachedKeys from './AttachedKeys.vue';
import type { LeaseClock } from './time/clock';
import KeepAliveBadge from './KeepAliveBadge.vue';
import { isKept, type LeaseSubject } from './lease-actions';
import { decimalText } from './lease-id';
import { formatSeconds, timeLeft } from './time/lease-time';
import { useLeases } from './store';
import TimeBar from '../../values/TimeBar.vue';

/** One lease: its remaining time, its attached keys, and the actions on it. */
const { connection, lease, clock, actions, isRefused } = defineProps<{
  connection: ConnectionRef;
  lease: string;
  clock: LeaseClock;
  actions: Actions<LeaseSubject>;
  /** Whether the leases cannot be listed now. */
  isRefused?: boolean;
}>();
const emit = defineEmits<{ close: [] }>();
const leases = useLeases();

const followed = useLiveOf(
  () => ({ connection, id: lease }),
  (to, signal) => engine.leases.lease(to, { signal }),
);
const state = followed.state;
const row = computed<LeaseRow | null>(() => (state.value?.kind === 'here' ? state.value.row : null));
const remaining = computed(() => row.value && clock.remaining(row.value));

/** An open list keeps its keys when etcd refuses them, so a change of the permission opens another one. */
const keysName = computed(() => JSON.stringify([lease, row.value?.keys === 'denied']));
const end = computed(() => (leases.state?.ranOut.some(({ id }) => id === lease) ? 'ranOut' : 'gone'));

const keepAlive = computed(() => row.value?.keepAlive ?? null);
const subject = computed<LeaseSubject>(() => ({ id: lease, keepAlive: keepAlive.value }));
const kept = computed(() => isKept(subject.value));
const keepAliveWords = computed(() => {
  const now = keepAlive.value;
  if (now === null) return t('leases.details.notKept');
  if (now.kind === 'kept') return t('leases.details.keptAt', { at: formatClock(now.renewedAt) });
  const reason = failureText(now.failure).what;
  const since = formatClock(now.kind === 'trying' ? now.since : now.at);
  return t(`leases.details.${now.kind}`, { since, reason });
});
</script>

<template>
  <section
    class="flex min-h-0 flex-col border-l border-line bg-surface"
    :aria-label="t('leases.details.label', { id: leaseText(lease) })"
  >
    <header class="flex items-center gap-1 border-b border-line py-1 pr-1.5 pl-3">
      <h2 class="min-w-0 truncate font-mono text-sm font-medium select-text">
        {{ leaseText(lease) }}
      </h2>
      <UiIconButton
        :icon="Copy"
        size="sm"
        :label="t('leases.copyId')"
        @click="actions.run('copyId', subject)"
      />
      <span class="flex-1"></span>
      <UiIconButton :icon="X" size="sm" :label="t('leases.details.close')" @click="emit('close')" />
    </header>
    <template v-if="row">
      <div class="flex flex-col gap-2 px-3 pt-3">
        <p class="flex items-baseline gap-2">
          <span class="text-xl font-semibold">{{ timeLeft(remaining, leases.isUnanswered) }}</span>
          <span v-if="row.life" class="text-ink-muted">{{
            t('leases.details.of', { time: formatSeconds(row.life.grantedTtl) })
          }}</span>
        </p>
        <TimeBar v-if="row.life" :remaining-ms="remaining ?? 0" :granted-ttl="row.life.grantedTtl" />
      </div>
      <dl class="grid grid-cols-[max-content_minmax(0,1fr)] gap-x-4 gap-y-1 px-3 py-3 text-sm">
        <dt class="text-ink-muted">{{ t('leases.details.decimal') }}</dt>
        <dd class="font-mono text-xs leading-4 select-text">{{ decimalText(lease) }}</dd>
        <dt class="text-ink-muted">{{ t('leases.column.granted') }}</dt>
        <dd>{{ row.life ? t('leases.details.seconds', { n: formatNumber(row.life.grantedTtl) }) : '…' }}</dd>
        <dt class="text-ink-muted">{{ t('leases.column.keepAlive') }}</dt>
        <dd class="flex flex-wrap items-center gap-x-2 gap-y-1">
          <KeepAliveBadge v-if="keepAlive" :state="keepAlive" />
          <span
            class="min-w-0"
            :class="keepAlive?.kind === 'kept' || !keepAlive ? 'text-ink-muted' : 'text-warn'"
            >{{ keepAliveWords }}</span
          >
        </dd>
      </dl>
      <div class="flex flex-wrap gap-2 px-3 pb-3">
        <UiButton
          :icon="RotateCw"
          :busy="leases.busy('renew', lease)"
          :refusal="actions.disabledReason('once', subject)"
          @click="actions.run('once', subject)"
          >{{ t('leases.action.once') }}</UiButton
        >
        <UiButton
          :icon="kept ? Square : HeartPulse"
          :busy="leases.busy('keep', lease)"
          :aria-pressed="kept"
          :refusal="actions.disabledReason(kept ? 'stop' : 'keep', subject)"
          @click="actions.run(kept ? 'stop' : 'keep', subject)"
          >{{ t(kept ? 'leases.action.stop' : 'leases.action.keep') }}</UiButton
        >
        <UiButton
          class="destroys"
          :icon="Trash2"
          :refusal="actions.disabledReason('revoke', subject)"
          @click="actions.run('revoke', subject)"
          >{{ t('leases.action.revoke') }}</UiButton
        >
      </div>
      <AttachedKeys :key="keysName" :connection="connection" :lease="lease" />
    </template>
    <UiBanner
      v-else-if="state?.kind === 'gone'"
      class="m-3"
      tone="info"
      :title="t(`leases.details.${end}`)"
      :text="t(`leases.details.${end}Text`)"
    />
    <UiFailure v-else-if="followed.error.value !== null" class="m-3" :error="followed.error.value" />
    <p v-else class="p-3 text-ink-muted" role="status">
      {{ t(isRefused ? 'leases.details.refused' : 'leases.details.loading') }}
    </p>
  </section>
</template>
