<script setup lang="ts">
import { computed } from 'vue';
import { t } from '../i18n/text';
import UiButton from '../ui/buttons/UiButton.vue';
import type { ButtonSize } from '../ui/buttons/button-style';
import { canGoOn, canUndo, useJournal } from './journal';
import { reviewRest, reviewUndo } from './review';

/** What can still be done with one of the user's changes: undo it, or go on with it. Each opens the review. */
const { id, size = 'sm' } = defineProps<{ id: string; size?: ButtonSize | undefined }>();
const emit = defineEmits<{ opened: [] }>();
const journal = useJournal();
const change = computed(() => journal.find(id));

function open(review: (change: string) => void): void {
  emit('opened');
  review(id);
}
</script>

<template>
  <UiButton v-if="change && canUndo(change)" :size="size" @click="open(reviewUndo)">
    {{ t('changes.undo.review') }}
  </UiButton>
  <UiButton v-if="change && canGoOn(change)" variant="primary" :size="size" @click="open(reviewRest)">
    {{ t('changes.rest.review') }}
  </UiButton>
</template>
