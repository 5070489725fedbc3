<script setup lang="ts">
import { computed } from 'vue';
import type { Sender } from '../rpc/wire';
import UiDialogCancel from '../ui/overlays/UiDialogCancel.vue';
import { useHeldWrites } from './held-writes';

/** Leaves a dialog that writes, or takes its write back while that waits for a leader. */
const { sender, sent, ended } = defineProps<{
  /** What the dialog passes with its write. */
  sender: Sender;
  /** Whether the write is under way. */
  sent: boolean;
  /** Whether there is nothing (more) to do here. */
  ended?: boolean | undefined;
}>();
const emit = defineEmits<{ leave: [] }>();
const held = useHeldWrites();
const own = computed(() => held.of(sender));
</script>

<template>
  <UiDialogCancel
    :sent="sent"
    :held="own !== null"
    :ended="ended"
    @leave="emit('leave')"
    @take-back="own && held.cancel([own.id], own.at)"
  />
</template>
