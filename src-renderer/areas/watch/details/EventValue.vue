<script setup lang="ts">
import { Copy, Eye, KeyRound } from '@lucide/vue';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { WatchEvent } from '@shared/contract/watch';
import { computed, shallowRef } from 'vue';
import { t } from '../../../i18n/text';
import UiCodeEditor from '../../../ui/UiCodeEditor.vue';
import UiDiff from '../../../ui/UiDiff.vue';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiIconButton from '../../../ui/buttons/UiIconButton.vue';
import UiSegmented from '../../../ui/form/UiSegmented.vue';
import { autoMode, showValue, type ValueMode } from '../../../values/value-mode';
import { useDecodedSide } from '../../../values/decoded-side';
import { stoppedText } from '../../../values/stopped-text';
import { maskedText } from '../../../values/masked';
import { copyDecoded, copyWholeKey } from '../../../values/copy';

/** The value of a change: the new value, as a diff or in full; for a deletion, the deleted value. Hex shows the stored bytes, and the other views what they decode to. */
const { connection, event, withPrevious } = defineProps<{
  connection: ConnectionRef;
  event: WatchEvent;
  withPrevious: boolean;
}>();

type View = ValueMode | 'diff';
/** The user's last choice; the best available view when that one is not possible. */
const wanted = defineModel<View | null>('view', { default: null });

const value = computed(() => event.value ?? event.previous?.value ?? null);
const sideOf = (stored: Uint8Array | null | undefined) => (stored ? { key: event.key, value: stored } : null);
const newer = useDecodedSide(connection, () => sideOf(value.value));
const older = useDecodedSide(connection, () => sideOf(event.previous?.value));
const [latest, previous] = [newer.now, older.now];
const isFetching = computed(() => newer.isFetching.value || older.isFetching.value);
/** Waits until both sides are known, so that one click decodes both. */
const unasked = computed(() =>
  latest.value && (previous.value || !event.previous)
    ? [latest.value.stopped, previous.value?.stopped].find((each) => each?.why === 'unasked')
    : undefined,
);
function showAnyway(): void {
  newer.showAnyway();
  older.showAnyway();
}
const best = computed(
  () => latest.value?.language ?? autoMode(latest.value?.content ?? new Uint8Array(0), event.key),
);
const views = computed<readonly View[]>(() => {
  const modes: readonly View[] = ['text', 'hex'].includes(best.value)
    ? ['text', 'hex']
    : [best.value, 'text', 'hex'];
  return event.value && event.previous ? ['diff', ...modes] : modes;
});
const view = computed<View>(() => {
  const fallback = views.value.includes('diff') ? 'diff' : best.value;
  return views.value.find((each) => each === wanted.value) ?? fallback;
});
const options = computed(() =>
  views.value.map((each) => ({
    value: each,
    label: each === 'diff' ? t('watch.details.diff') : t(`keys.value.modes.${each}`),
  })),
);
const chosen = computed({
  get: () => view.value,
  set: (name: string) => (wanted.value = views.value.find((each) => each === name) ?? null),
});

const mode = computed<ValueMode>(() => (view.value === 'diff' ? best.value : view.value));
/** The change whose secrets the user has asked for. */
const revealed = shallowRef<WatchEvent | null>(null);
const maskOf = (side: typeof latest.value) =>
  side && revealed.value !== event ? maskedText(side, mode.value) : null;
const isMasked = computed(() => (maskOf(latest.value) ?? maskOf(previous.value)) !== null);
function textOf(side: typeof latest.value): string {
  if (!side) return '';
  return maskOf(side) ?? showValue(mode.value === 'hex' ? side.of.value : side.content, mode.value).text;
}
const text = computed(() => textOf(latest.value));
const before = computed(() => textOf(previous.value));
const steps = computed(() =>
  (mode.value === 'hex' ? [] : (latest.value?.steps ?? [])).map((name) => t(`values.formats.${name}`)),
);
const title = computed(() => t(`watch.details.valueOf.${event.change}`));
</script>

<template>
  <div class="flex min-h-0 flex-col border-t border-line">
    <div class="flex shrink-0 items-center gap-1 py-1 pr-1.5 pl-3">
      <h3 class="min-w-0 flex-1 truncate text-sm text-ink-muted">{{ [title, ...steps].join(' · ') }}</h3>
      <UiSegmented
        v-if="options.length > 1"
        v-model="chosen"
        :options="options"
        :label="t('watch.details.view')"
      />
      <UiIconButton
        v-if="isMasked"
        :icon="Eye"
        size="sm"
        :label="t('values.reveal')"
        @click="revealed = event"
      />
      <UiIconButton
        :icon="KeyRound"
        size="sm"
        :label="t('watch.details.copyKey')"
        @click="copyWholeKey(event.key)"
      />
      <UiIconButton
        v-if="value"
        :icon="Copy"
        size="sm"
        :label="t('watch.details.copyValue')"
        @click="copyDecoded(connection, event.key, value)"
      />
    </div>
    <p v-if="event.change !== 'created' && event.previous === null" class="px-3 py-1 text-sm text-ink-muted">
      {{ t(withPrevious ? 'watch.details.noPrevious' : 'watch.details.notAsked') }}
    </p>
    <div v-if="unasked" class="flex shrink-0 items-center gap-2 px-3 pb-1">
      <p class="min-w-0 text-xs text-ink-muted">{{ stoppedText(unasked) }}</p>
      <UiButton size="sm" :busy="isFetching" @click="showAnyway">{{ t('values.showAnyway') }}</UiButton>
    </div>
    <div v-if="value && latest && (previous || !event.previous)" class="min-h-0 flex-1 px-1.5 pb-1.5">
      <UiDiff
        v-if="view === 'diff'"
        :before="before"
        :after="text"
        :language="mode === 'json' ? 'json' : 'text'"
      />
      <p v-else-if="value.length === 0" class="px-1.5 text-sm text-ink-faint">
        {{ t('watch.details.empty') }}
      </p>
      <UiCodeEditor v-else :key="mode" :model-value="text" readonly :language="mode" :label="title" />
    </div>
  </div>
</template>
