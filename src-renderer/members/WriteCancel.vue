<script setup lang="ts">
import { computed } from 'vue';
import { t } from '../i18n/text';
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
/** The button then says "Close", because it does not cancel those writes. */
const hasEarlier = computed(() => !sent && !own.value && held.ownCount > 0);
</script>

<template>
  <p v-if="hasEarlier" class="mr-auto text-xs text-candidate" role="status">
    {{ t('ui.heldEarlier', { n: held.ownCount }, held.ownCount) }}
  </p>
  <UiDialogCancel
    :sent="sent"
    :held="own !== null"
    :ended="ended || hasEarlier"
    @leave="emit('leave')"
    @take-back="own && held.cancel([own.id], own.at)"
  />
</template>
