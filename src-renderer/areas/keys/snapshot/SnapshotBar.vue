<script setup lang="ts">
import { ArchiveRestore, FileArchive, GitCompareArrows } from '@lucide/vue';
import type { OpenSnapshot } from '@shared/contract/connections';
import { computed } from 'vue';
import { useActions } from '../../../actions/use-actions';
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import { formatDateTime, formatNumber } from '../../../words/format';
import { useKeys } from '../view/store';
import { ALL_KEYS, type KeySubject } from '../view/subject';
import { bringBackTitle, useSnapshotKeyActions } from './snapshot-actions';

/** Says that the keys below are those of a snapshot, and leads from what is open to a running cluster. */
const { snapshot } = defineProps<{ snapshot: OpenSnapshot }>();
const keys = useKeys();
const actions = useActions('keys', useSnapshotKeyActions());
const subject = computed((): KeySubject => {
  const open = keys.view?.selection.value;
  return open ? { ...open, exists: true } : ALL_KEYS;
});
const named = computed(() => ({
  revision: formatNumber(snapshot.revision),
  date: formatDateTime(snapshot.modifiedAt),
}));
</script>

<template>
  <section
    class="flex shrink-0 flex-wrap items-center gap-2 border-b border-line bg-sunken px-3 py-1.5 text-sm"
    :aria-label="t('snapshots.bringBack.label')"
  >
    <FileArchive class="size-4 shrink-0 text-ink-muted" aria-hidden="true" />
    <p class="mr-auto font-medium">{{ t('snapshots.bringBack.bar', named) }}</p>
    <UiButton
      size="sm"
      :icon="GitCompareArrows"
      :refusal="actions.disabledReason('compareWithCluster', subject)"
      @click="actions.run('compareWithCluster', subject)"
    >
      {{ t('snapshots.bringBack.compare') }}
    </UiButton>
    <UiButton
      size="sm"
      :icon="ArchiveRestore"
      :refusal="actions.disabledReason('bringBack', subject)"
      @click="actions.run('bringBack', subject)"
    >
      {{ bringBackTitle(subject) }}
    </UiButton>
  </section>
</template>
