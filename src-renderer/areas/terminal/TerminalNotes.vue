<script setup lang="ts">
import { TriangleAlert } from '@lucide/vue';
import type { EtcdctlNote } from '@shared/contract/terminal';
import { computed } from 'vue';
import { formatList } from '../../i18n/list';
import { t } from '../../i18n/text';

/** Warnings about a terminal's etcdctl, so that no command comes as a surprise. */
const { notes } = defineProps<{ notes: readonly EtcdctlNote[] }>();
/** An etcdctl that is kept from different clusters does not ask its old endpoints, as the other note would say. */
const shown = computed(() =>
  notes.some(({ kind }) => kind === 'differentClusters')
    ? notes.filter(({ kind }) => kind !== 'outdated')
    : notes,
);

function textOf(note: EtcdctlNote): string {
  if (note.kind === 'missing' && note.cluster === null) return t('terminal.note.missingUnknown');
  if (note.kind === 'portTaken') return t('terminal.note.portTaken', { nodes: formatList(note.nodes) });
  if (note.kind === 'outdated') return t('terminal.note.outdated', { endpoints: formatList(note.endpoints) });
  return t(`terminal.note.${note.kind}`, { ...note });
}
</script>

<template>
  <ul
    class="shrink-0 border-b border-line bg-surface px-3 py-1 text-sm"
    :aria-label="t('terminal.note.label')"
  >
    <li v-for="note in shown" :key="note.kind" class="flex items-start gap-1.5">
      <TriangleAlert class="mt-0.5 size-3.5 shrink-0 text-warn" aria-hidden="true" />
      <span class="min-w-0 break-words select-text">{{ textOf(note) }}</span>
    </li>
  </ul>
</template>
