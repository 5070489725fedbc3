<script setup lang="ts">
import { Plus } from '@lucide/vue';
import { isOversized, type WatchInfo } from '@shared/contract/watch';
import { t } from '../../i18n/text';
import UiIconButton from '../../ui/buttons/UiIconButton.vue';
import UiClosableTabs from '../../ui/UiClosableTabs.vue';
import { formatNumber, formatShort } from '../../words/format';
import { rangeName } from './watches';

/** The watches of the connection, one of them visible. The slot stands at the right. */
const { watches, current, panel, stale } = defineProps<{
  watches: readonly WatchInfo[];
  current: string;
  /** Whether the engine does not tell their state now. */
  stale: boolean;
  /** Id of the panel. */
  panel: string;
}>();
const emit = defineEmits<{ select: [id: string]; close: [id: string]; start: [] }>();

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
</script>

<template>
  <UiClosableTabs
    :tabs="watches"
    :current="current"
    :panel="panel"
    :label="t('watch.tabs')"
    :close-label="(tab) => t('watch.close', { what: nameOf(tab) })"
    :attributes="(tab) => ({ title: nameOf(tab) })"
    @select="emit('select', $event.id)"
    @close="emit('close', $event.id)"
  >
    <template #tab="{ tab }">
      <span class="truncate" :class="tab.range.kind === 'all' ? '' : 'font-mono text-xs'">{{
        nameOf(tab)
      }}</span>
      <span
        v-if="stateOf(tab) !== ''"
        class="text-xs"
        :class="tab.paused && ['live', 'held'].includes(tab.phase.kind) ? 'text-paused' : 'text-warn'"
        >{{ stateOf(tab) }}</span
      >
    </template>
    <template #beside="{ tab }">
      <span
        v-if="!stale"
        class="min-w-12 pr-0.5 text-right text-xs text-ink-faint tabular-nums"
        :data-hint="t('watch.rateHint', { n: formatNumber(tab.received) })"
        >{{ t('watch.rate', { n: formatShort(BigInt(tab.rate)) }) }}</span
      >
    </template>
    <UiIconButton class="mb-1 ml-1" size="sm" :icon="Plus" :label="t('watch.open')" @click="emit('start')" />
    <slot />
  </UiClosableTabs>
</template>
