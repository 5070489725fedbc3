<script setup lang="ts">
import { computed, defineAsyncComponent } from 'vue';
import { registerCommands } from '../actions/commands';
import { isSameConnection } from '../connection/choice';
import { useConnection } from '../connection/current';
import { t } from '../i18n/text';
import { canUndo, useJournal } from './journal';
import { openedReview, reviewUndo } from './review';

/** The review, the list of the user's changes, and their commands. The shell mounts it once. */
const ReviewDialog = defineAsyncComponent(() => import('./ReviewDialog.vue'));
const JournalDialog = defineAsyncComponent(() => import('./JournalDialog.vue'));
const journal = useJournal();
const connection = useConnection();

/** Undos are passed over, so that each use goes one change further back. */
const last = computed(() =>
  journal.all.find(
    (change) =>
      change.kind !== 'undo' && canUndo(change) && isSameConnection(change.connection, connection.ref),
  ),
);

registerCommands(() => [
  {
    id: 'changes.undo',
    title: t('changes.undo.last'),
    group: t('changes.journal.group'),
    shortcut: 'Mod+Z',
    disabledReason: () => (last.value ? null : t('changes.undo.none')),
    run: () => last.value && reviewUndo(last.value.id),
  },
  {
    id: 'changes.show',
    title: t('changes.journal.show'),
    group: t('changes.journal.group'),
    run: () => (journal.isShown = true),
  },
]);
</script>

<template>
  <ReviewDialog v-if="openedReview" :key="openedReview.id" :review="openedReview" />
  <JournalDialog v-if="journal.isShown" />
</template>
