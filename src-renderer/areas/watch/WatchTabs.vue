<script setup lang="ts">
import { Plus, X } from '@lucide/vue';
import { isOversized, type WatchInfo } from '@shared/contract/watch';
import { nextTick, useTemplateRef, watch } from 'vue';
import { t } from '../../i18n/text';
import UiIconButton from '../../ui/buttons/UiIconButton.vue';
import { formatNumber, formatShort } from '../../words/format';
import { rangeName } from './watches';

/**
 * The watches of the connection, one of them visible. Arrow keys, Home and End move between them, Delete
 * closes one. Not built on `UiTabs`, because these tabs share one panel and can be closed. The slot stands at the right.
 */
const { watches, current, panel, stale } = defineProps<{
  watches: readonly WatchInfo[];
  current: string;
  /** Whether the engine does not tell their state now. */
  stale: boolean;
  /** Id of the panel. */
  panel: string;
}>();
const emit = defineEmits<{ select: [id: string]; close: [id: string]; start: [] }>();
const list = useTemplateRef<HTMLElement>('list');

function nameOf({ range, options: { types } }: WatchInfo): string {
  return types === 'all' ? rangeName(range) : `${rangeName(range)} · ${t(`watch.start.types.${types}`)}`;
}

/** The state in a word, when it is known and not simply live. */
function stateOf({ phase, paused, gap }: WatchInfo): string {
  if (stale) return '';
  if (phase.kind === 'failed')
    return t(isOversized(phase.failure.code) ? 'watch.tabState.stopped' : 'watch.tabState.refused');
  if (phase.kind === 'resuming') return t('watch.tabState.resuming');
  if (paused) return t('watch.tabState.paused');
  if (phase.kind !== 'live') return t('watch.tabState.behind');
  return gap === null ? '' : t(`watch.gap.${gap}`);
}

function onKeydown(event: KeyboardEvent): void {
  const at = watches.findIndex(({ id }) => id === current);
  const last = watches.length - 1;
  const steps: Readonly<Record<string, number>> = {
    ArrowRight: at === last ? 0 : at + 1,
    ArrowLeft: at <= 0 ? last : at - 1,
    Home: 0,
    End: last,
  };
  const to = watches[steps[event.key] ?? -1];
  if (event.key === 'Delete') emit('close', current);
  else if (to) emit('select', to.id);
  else return;
  event.preventDefault();
  focusSelected();
}
function focusSelected(): void {
  void nextTick(() => list.value?.querySelector<HTMLElement>('[aria-selected="true"]')?.focus());
}
// When the focused tab disappears, the focus moves to the tab beside it.
watch(
  () => watches.length,
  () => {
    if (list.value?.contains(document.activeElement)) focusSelected();
  },
);
</script>

<template>
  <div class="flex min-h-9 shrink-0 items-end border-b border-line px-2">
    <!-- The list owns its tabs from outside: beside each is a button, which a list of tabs cannot have in it. -->
    <div
      role="tablist"
      :aria-label="t('watch.tabs')"
      :aria-owns="watches.map(({ id }) => `${panel}-${id}`).join(' ')"
    ></div>
    <div
      ref="list"
      role="presentation"
      class="-mb-px flex min-w-0 items-end gap-1 overflow-x-auto overflow-y-hidden"
      @keydown="onKeydown"
    >
      <div
        v-for="each in watches"
        :key="each.id"
        role="presentation"
        class="flex h-8 shrink-0 items-center border-b-2"
        :class="each.id === current ? 'border-accent' : 'border-transparent'"
      >
        <button
          :id="`${panel}-${each.id}`"
          type="button"
          role="tab"
          class="flex h-full max-w-56 items-center gap-1.5 pr-1 pl-2 text-sm focus-visible:-outline-offset-2"
          :class="each.id === current ? 'text-ink' : 'text-ink-muted hover:text-ink'"
          :aria-selected="each.id === current"
          :aria-controls="panel"
          :tabindex="each.id === current ? 0 : -1"
          :title="nameOf(each)"
          @click="emit('select', each.id)"
        >
          <span class="truncate" :class="each.range.kind === 'all' ? '' : 'font-mono text-xs'">{{
            nameOf(each)
          }}</span>
          <span
            v-if="stateOf(each) !== ''"
            class="text-xs"
            :class="each.paused && ['live', 'held'].includes(each.phase.kind) ? 'text-paused' : 'text-warn'"
            >{{ stateOf(each) }}</span
          >
        </button>
        <span
          v-if="!stale"
          class="min-w-12 pr-0.5 text-right text-xs text-ink-faint tabular-nums"
          :data-hint="t('watch.rateHint', { n: formatNumber(each.received) })"
          >{{ t('watch.rate', { n: formatShort(BigInt(each.rate)) }) }}</span
        >
        <UiIconButton
          :icon="X"
          size="sm"
          tabindex="-1"
          :label="t('watch.close', { what: nameOf(each) })"
          @click="emit('close', each.id)"
        />
      </div>
    </div>
    <UiIconButton class="mb-1 ml-1" size="sm" :icon="Plus" :label="t('watch.open')" @click="emit('start')" />
    <slot />
  </div>
</template>
