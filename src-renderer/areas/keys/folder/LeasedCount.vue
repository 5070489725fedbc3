<script setup lang="ts">
import { RefreshCw } from '@lucide/vue';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { MAX_PEEKED } from '@shared/contract/contents';
import { onScopeDispose, ref, watch } from 'vue';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiIconButton from '../../../ui/buttons/UiIconButton.vue';
import { announceFailure } from '../../../words/announce';
import { formatNumber } from '../../../words/format';

/** How many of a folder's keys have a lease, at any depth. */
const { connection, path, keys } = defineProps<{
  connection: ConnectionRef;
  path: Uint8Array;
  keys: number;
}>();

/** A count that nobody asked for must not fill a slow link for longer than this. Milliseconds. */
const PEEK_MS = 5000;
/** A small folder is counted again when its number of keys has not changed for this long. Milliseconds. */
const CALM_MS = 1000;
const leased = ref<number | null>(null);
const running = ref<'peekLeased' | 'countLeased' | null>(null);
let abort = new AbortController();
onScopeDispose(() => abort.abort());

async function count(call: NonNullable<typeof running.value>): Promise<void> {
  const { signal } = (abort = new AbortController());
  running.value = call;
  try {
    leased.value = await engine.keys.contents[call]({ connection, path }, { signal });
  } catch (error) {
    if (!signal.aborted) throw error;
  } finally {
    running.value = null;
  }
}
function toggle(): void {
  if (running.value) abort.abort();
  else count('countLeased').catch(announceFailure);
}
/** Counting reads all values. If they are too large or too slow, or the read fails, the button is offered. */
async function peek(): Promise<void> {
  const limit = setTimeout(() => abort.abort(), PEEK_MS);
  await count('peekLeased').catch(() => undefined);
  clearTimeout(limit);
}
if (keys <= MAX_PEEKED.keys) void peek();
watch(
  () => keys,
  (now, _, onCleanup) => {
    if (now > MAX_PEEKED.keys) return;
    const calm = setTimeout(() => {
      if (!running.value) void peek();
    }, CALM_MS);
    onCleanup(() => clearTimeout(calm));
  },
);
</script>

<template>
  <span class="flex items-center gap-1" aria-live="polite">
    <template v-if="leased !== null && running !== 'countLeased'">
      {{ t('contents.leased.count', { n: formatNumber(leased) }, leased) }}
      <UiIconButton :icon="RefreshCw" size="sm" :label="t('keys.folder.again')" @click="toggle" />
    </template>
    <UiButton
      v-else-if="running !== 'peekLeased'"
      size="sm"
      variant="ghost"
      :data-hint="t('contents.leased.hint')"
      @click="toggle"
    >
      {{ t(running ? 'contents.leased.stop' : 'contents.leased.ask') }}
    </UiButton>
  </span>
</template>
