<script setup lang="ts">
import { FileUp } from '@lucide/vue';
import { isSnapshotName } from '@shared/etcd/snapshot-name';
import { computed, ref } from 'vue';
import { useActions } from '../../../actions/use-actions';
import { t } from '../../../i18n/text';
import { showToast } from '../../../ui/overlays/toast';
import { useKeys } from '../view/store';
import { ALL_KEYS } from '../view/subject';
import { openImport } from './dialogs';
import { useFileActions } from './file-actions';

/** Imports a file that is dropped on its content. */
const keys = useKeys();
const actions = useActions('keys', useFileActions());
const refusal = computed(() => actions.disabledReason('import', ALL_KEYS));
const isOver = ref(false);

function onDragEnter({ dataTransfer }: DragEvent): void {
  if (dataTransfer?.types.includes('Files')) isOver.value = true;
}

function onDrop({ dataTransfer }: DragEvent): void {
  isOver.value = false;
  const [file, ...more] = dataTransfer?.files ?? [];
  // The area of snapshots opens it, wherever it is dropped.
  if (file && isSnapshotName(file.name)) return;
  const open = keys.view?.selection.value;
  const problem = refusal.value ?? (more.length > 0 ? t('transfer.drop.onlyOne') : null);
  if (problem !== null) showToast({ tone: 'warn', title: problem });
  else if (file) openImport(open?.kind === 'folder' ? open.path : ALL_KEYS.path, file);
}
</script>

<template>
  <!-- Dropping needs a pointer; "Import…" does the same by keyboard. -->
  <!-- eslint-disable-next-line vuejs-accessibility/no-static-element-interactions -->
  <div class="relative" @dragenter="onDragEnter">
    <slot />
    <!-- eslint-disable-next-line vuejs-accessibility/no-static-element-interactions -->
    <div
      v-if="isOver"
      class="absolute inset-0 z-30 flex flex-col items-center justify-center gap-2 border-2 border-dashed border-accent bg-canvas/90 backdrop-blur-sm *:pointer-events-none"
      @dragover.prevent
      @dragleave="isOver = false"
      @pointermove="isOver = false"
      @drop.prevent="onDrop"
    >
      <FileUp class="size-8 text-accent" aria-hidden="true" />
      <p class="font-medium">{{ refusal ?? t('transfer.drop.here') }}</p>
      <p v-if="refusal === null" class="text-sm text-ink-muted">{{ t('transfer.drop.review') }}</p>
    </div>
  </div>
</template>
