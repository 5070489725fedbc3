<script setup lang="ts">
import { computed } from 'vue';
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import type { Problem } from './value-check';

/** Asks before a value is saved that is not valid in the language in which it is edited, or has a field twice. */
const { problem } = defineProps<{ problem: Problem }>();
const emit = defineEmits<{ answer: [isWanted: boolean] }>();
const isTwice = computed(() => problem.key === 'values.twice.problem');
</script>

<template>
  <UiDialog
    open
    size="sm"
    :title="t(isTwice ? 'values.twice.title' : 'keys.invalid.title', problem.named)"
    :description="t(isTwice ? 'values.twice.text' : 'keys.invalid.text', problem.named)"
    @update:open="emit('answer', false)"
  >
    <p>{{ t(problem.key, problem.named) }}</p>
    <template #footer>
      <UiButton @click="emit('answer', false)">{{ t('keys.conflict.edit') }}</UiButton>
      <UiButton variant="primary" @click="emit('answer', true)">{{ t('keys.invalid.save') }}</UiButton>
    </template>
  </UiDialog>
</template>
