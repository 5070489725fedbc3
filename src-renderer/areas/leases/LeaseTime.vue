<script setup lang="ts">
import { computed, watch } from 'vue';
import { t } from '../../i18n/text';
import { engine } from '../../rpc/engine';
import { useLiveOf } from '../../rpc/live';
import { useLeases } from './store';
import { useLeaseClock } from './time/clock';
import { leftText } from './time/lease-time';

/** Counts down a lease of the shown connection, as `leaseTime` of `Area`. Renders nothing when there is no such lease. */
const { lease } = defineProps<{ lease: string | null }>();
const leases = useLeases();
const clock = useLeaseClock();
const { state } = useLiveOf(
  () => (leases.connection && lease !== null ? { connection: leases.connection, id: lease } : null),
  (to, signal) => engine.leases.lease(to, { signal }),
);
const row = computed(() => (state.value?.kind === 'here' ? state.value.row : null));
watch(row, (now) => now && clock.heard([now]), { flush: 'sync', immediate: true });
/** No lease ends without a leader, and the next leader starts its time again. */
const isUnknown = computed(() => leases.state?.phase.kind === 'failing');
</script>

<template>
  <span v-if="row" class="text-ink-muted">{{
    isUnknown ? t('leases.timeUnknown') : leftText(clock.remaining(row))
  }}</span>
</template>
