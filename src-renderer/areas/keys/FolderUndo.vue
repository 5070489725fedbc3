<script setup lang="ts">
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { type KeyFolder, MAX_UNDONE_FOLDER } from '@shared/contract/keys';
import { onMounted, onScopeDispose, ref } from 'vue';
import { t } from '../../i18n/text';
import { engine } from '../../rpc/engine';
import UiButton from '../../ui/buttons/UiButton.vue';
import { formatBytes, formatNumber } from '../../words/format';

/** Finds out whether a folder's deletion can be undone, and says so. That reads the values, so the user can skip it. */
const { connection, folder, count } = defineProps<{
  connection: ConnectionRef;
  folder: KeyFolder;
  count: number;
}>();
const emit = defineEmits<{ known: [canUndo: boolean] }>();
const abort = new AbortController();
onScopeDispose(() => abort.abort());

const outcome = ref<'checking' | 'fits' | 'tooLarge' | 'unchecked'>('checking');
const limits = { keys: formatNumber(MAX_UNDONE_FOLDER.keys), size: formatBytes(MAX_UNDONE_FOLDER.bytes) };

function settle(now: typeof outcome.value): void {
  if (abort.signal.aborted) return;
  abort.abort();
  outcome.value = now;
  emit('known', now === 'fits');
}
onMounted(async () => {
  try {
    const fits =
      count <= MAX_UNDONE_FOLDER.keys &&
      (await engine.keys.fitsUndo({ connection, ...folder }, { signal: abort.signal }));
    settle(fits ? 'fits' : 'tooLarge');
  } catch {
    settle('unchecked');
  }
});
</script>

<template>
  <p
    class="flex min-h-6 items-center justify-between gap-2"
    :class="outcome === 'checking' || outcome === 'fits' ? 'text-ink-muted' : 'text-warn'"
    aria-live="polite"
  >
    {{ t(`contents.folderUndo.${outcome}`, limits) }}
    <UiButton v-if="outcome === 'checking'" size="sm" variant="ghost" @click="settle('unchecked')">
      {{ t('contents.folderUndo.skip') }}
    </UiButton>
  </p>
</template>
