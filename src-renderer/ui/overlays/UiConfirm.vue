<script setup lang="ts">
import { t } from '../../i18n/text';
import UiButton from '../buttons/UiButton.vue';
import UiDialog from './UiDialog.vue';

/**
 * Confirms an action that cannot be undone. Pressing Enter once more does not confirm it, because the focus
 * starts elsewhere.
 */
const { title, text, submit } = defineProps<{ title: string; text: string; submit: string }>();
const open = defineModel<boolean>('open', { required: true });
const emit = defineEmits<{ confirm: [] }>();

function confirm(): void {
  emit('confirm');
  open.value = false;
}
</script>

<template>
  <UiDialog v-model:open="open" size="sm" :title="title">
    <p>{{ text }}</p>
    <slot />
    <template #footer>
      <UiButton @click="open = false">{{ t('ui.cancel') }}</UiButton>
      <UiButton variant="danger" @click="confirm">{{ submit }}</UiButton>
    </template>
  </UiDialog>
</template>
