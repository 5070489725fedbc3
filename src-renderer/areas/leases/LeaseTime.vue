<script setup lang="ts">
import { computed, shallowRef, watch } from 'vue';
import { useConnection } from '../../connection/current';
import { t } from '../../i18n/text';
import { useLeases } from './store';
import { holdCountdown } from './time/countdowns';

/** Counts down a lease of the shown connection, as `leaseTime` of `Area`. Renders nothing when there is no such lease. */
const { lease } = defineProps<{ lease: string | null }>();
const leases = useLeases();
const shown = useConnection();
const countdown = shallowRef<ReturnType<typeof holdCountdown> | null>(null);
watch(
  [() => leases.connection, () => lease],
  ([connection, id], _, onCleanup) => {
    // In a snapshot no time passes.
    countdown.value = connection && id !== null && !shown.snapshot ? holdCountdown(connection, id) : null;
    if (countdown.value) onCleanup(countdown.value.release);
  },
  { immediate: true },
);
/** No lease ends without a leader, and the next leader starts its time again. */
const isUnknown = computed(() => leases.state?.phase.kind === 'failing');
</script>

<template>
  <span v-if="countdown?.text()" class="text-ink-muted">{{
    isUnknown ? t('leases.timeUnknown') : countdown.text()
  }}</span>
</template>
