<script setup lang="ts">
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { computed, shallowRef, watch } from 'vue';
import UiDialogCancel from '../ui/overlays/UiDialogCancel.vue';
import { useHeldWrites } from './held-writes';

/**
 * Leaves a dialog that writes, or takes its write back while that waits for a leader. Mount it before the write begins; until
 * then, the slot can replace its button.
 */
const { sent, ended, to } = defineProps<{
  /** Whether the write is under way. */
  sent: boolean;
  /** Whether there is nothing (more) to do here. */
  ended?: boolean | undefined;
  /** Where the write goes; by default to the connection that is shown. */
  to?: ConnectionRef | undefined;
}>();
const emit = defineEmits<{ leave: [] }>();
const held = useHeldWrites();

/** Writes that were already waiting when this one began are not this dialog's. */
const begun = shallowRef({ to, others: new Set<string>() });
watch(
  () => sent,
  () => (begun.value = { to, others: new Set(held.idsAt(to)) }),
);
const own = computed(() =>
  sent ? held.idsAt(begun.value.to).filter((id) => !begun.value.others.has(id)) : [],
);
watch(own, (ids) => {
  for (const id of ids) held.claim(id);
});
</script>

<template>
  <slot v-if="!sent && $slots['default']" />
  <UiDialogCancel
    v-else
    :sent="sent"
    :held="own.length > 0"
    :ended="ended"
    @leave="emit('leave')"
    @take-back="held.cancel(own, begun.to)"
  />
</template>
