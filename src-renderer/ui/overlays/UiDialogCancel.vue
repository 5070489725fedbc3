<script setup lang="ts">
import { t } from '../../i18n/text';
import UiButton from '../buttons/UiButton.vue';

/**
 * The button that leaves a dialog without doing anything. Once the action was sent, leaving does not take it back: the button
 * then says "Close", and a sentence beside it says so. While the action is held, the button takes it back.
 */
const { sent, held, ended } = defineProps<{
  /** Whether the action is under way. */
  sent: boolean;
  /** Whether the action under way waits for a leader and was not sent yet. */
  held?: boolean | undefined;
  /** Whether there is nothing (more) to do here. */
  ended?: boolean | undefined;
}>();
const emit = defineEmits<{ leave: []; takeBack: [] }>();
</script>

<template>
  <p v-if="sent && held" class="mr-auto text-xs text-candidate" role="status">{{ t('ui.held') }}</p>
  <!-- Most answers come at once, and a sentence that flashes up would only alarm. Below a question, nothing was sent yet. -->
  <p
    v-else-if="sent"
    class="mr-auto in-aria-hidden:invisible animate-[fade-in_120ms_400ms_both] text-xs text-ink-muted"
    role="status"
  >
    {{ t('ui.sent') }}
  </p>
  <UiButton v-if="sent && held" @click="emit('takeBack')">{{ t('ui.cancel') }}</UiButton>
  <UiButton v-else @click="emit('leave')">{{ sent || ended ? t('ui.close') : t('ui.cancel') }}</UiButton>
</template>
