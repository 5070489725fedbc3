<script setup lang="ts">
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { onScopeDispose, ref } from 'vue';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import UiButton from '../../../ui/buttons/UiButton.vue';
import { announceFailure } from '../../../words/announce';
import { formatNumber } from '../../../words/format';

/** How many of a folder's keys have a lease, at any depth. Remounted for each count of its keys. */
const { connection, path, keys } = defineProps<{
  connection: ConnectionRef;
  path: Uint8Array;
  keys: number;
}>();

/** Counting reads all values, so a folder with more keys waits for a click. */
const MOST_UNASKED = 200;
const leased = ref<number | null>(null);
const busy = ref(false);
let abort = new AbortController();
onScopeDispose(() => abort.abort());

async function count(): Promise<void> {
  const { signal } = (abort = new AbortController());
  busy.value = true;
  try {
    leased.value = await engine.keys.contents.countLeased({ connection, path }, { signal });
  } catch (error) {
    if (!signal.aborted) throw error;
  } finally {
    busy.value = false;
  }
}
function toggle(): void {
  if (busy.value) abort.abort();
  else count().catch(announceFailure);
}
// After a failure the button is there to try again.
if (keys <= MOST_UNASKED) count().catch(() => undefined);
</script>

<template>
  <span aria-live="polite">
    <template v-if="leased !== null">{{
      t('contents.leased.count', { n: formatNumber(leased) }, leased)
    }}</template>
    <UiButton
      v-else-if="keys > MOST_UNASKED || !busy"
      size="sm"
      variant="ghost"
      :data-hint="t('contents.leased.hint')"
      @click="toggle"
    >
      {{ t(busy ? 'contents.leased.stop' : 'contents.leased.ask') }}
    </UiButton>
  </span>
</template>
