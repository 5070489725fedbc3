<script setup lang="ts">
import { Undo2 } from '@lucide/vue';
import { computed } from 'vue';
import { t } from '../i18n/text';
import { canGoOn, useJournal } from './journal';

/** The button of the status bar that opens the list of the user's changes. Not there before the first change. */
const journal = useJournal();
const unfinished = computed(() => journal.all.filter(canGoOn).length);
</script>

<template>
  <button
    v-if="journal.all.length > 0"
    type="button"
    class="flex h-5 shrink-0 items-center gap-1.5 rounded-sm px-1.5 hover:bg-hover hover:text-ink"
    @click="journal.isShown = true"
  >
    <Undo2 class="size-3.5" aria-hidden="true" />
    {{ t('changes.journal.title') }}
    <span v-if="unfinished > 0" class="font-medium text-warn">
      {{ t('changes.journal.unfinished', {}, unfinished) }}
    </span>
  </button>
</template>
