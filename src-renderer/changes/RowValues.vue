<script setup lang="ts">
import { toText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { PlanRow, RowValues } from '@shared/contract/changes';
import { leaseText } from '@shared/lease-id';
import { computed, onWatcherCleanup, shallowRef, watch } from 'vue';
import { t } from '../i18n/text';
import { engine } from '../rpc/engine';
import UiFailure from '../ui/UiFailure.vue';
import KeyText from '../values/KeyText.vue';
import ValueDiff from '../values/ValueDiff.vue';

/** The values of one row. The last row stays until the next one is loaded, so that arrow keys cause no flicker. */
const { connection, plan, row, beforeLabel, afterLabel } = defineProps<{
  connection: ConnectionRef;
  plan: string;
  row: PlanRow;
  beforeLabel: string;
  afterLabel: string;
}>();

const shown = shallowRef<{ readonly row: PlanRow; readonly values: RowValues } | null>(null);
const error = shallowRef<unknown>(null);

async function load(wanted: PlanRow, signal: AbortSignal): Promise<void> {
  try {
    const values = await engine.changes.values({ plan, index: wanted.index }, { signal });
    if (!signal.aborted) [shown.value, error.value] = [{ row: wanted, values }, null];
  } catch (failure) {
    if (!signal.aborted) error.value = failure;
  }
}
watch(
  () => row.index,
  () => {
    const abort = new AbortController();
    onWatcherCleanup(() => abort.abort());
    void load(row, abort.signal);
  },
  { immediate: true },
);

const sides = computed(() => {
  if (!shown.value) return null;
  const { key, before, after } = shown.value.values;
  // A moved value keeps the secrets that its old name gives it.
  return {
    before: before && { ...before, key },
    after: after && { ...after, key: shown.value.row.from ?? key },
  };
});
const left = computed(() => {
  if (!shown.value?.values.from) return null;
  const { key, before, after } = shown.value.values.from;
  return { name: toText(key), before: before && { ...before, key }, after: after && { ...after, key } };
});
const leaseNote = computed(() => {
  const { before, after } = shown.value?.values ?? {};
  const [was, will] = [before?.lease ?? null, after?.lease ?? null];
  if (!after || was === will) return null;
  const text = (lease: string | null) => (lease === null ? t('changes.review.noLease') : leaseText(lease));
  return t('changes.review.lease', { before: text(was), after: text(will) });
});
</script>

<template>
  <section
    class="grid min-h-0 min-w-0 auto-rows-fr grid-cols-1 gap-2"
    :aria-label="t('changes.review.values')"
  >
    <UiFailure v-if="error" :error="error" />
    <ValueDiff
      v-else-if="shown && sides"
      v-bind="sides"
      :connection="connection"
      :before-label="beforeLabel"
      :after-label="afterLabel"
    >
      <!-- eslint-disable-next-line vuejs-accessibility/heading-has-content -->
      <h3 class="max-h-12 overflow-y-auto font-mono text-xs font-medium break-all select-text">
        <KeyText :text="toText(shown.values.key)" />
      </h3>
      <p v-if="leaseNote" class="text-xs text-ink-muted">{{ leaseNote }}</p>
    </ValueDiff>
    <ValueDiff
      v-if="!error && left"
      :before="left.before"
      :after="left.after"
      :connection="connection"
      :before-label="beforeLabel"
      :after-label="afterLabel"
    >
      <p class="text-xs break-all text-warn">{{ t('changes.review.lost', { key: left.name }) }}</p>
    </ValueDiff>
  </section>
</template>
