<script setup lang="ts">
import {
  amountOf,
  type Amounts,
  type Measure,
  type UsageFolder,
  type UsageRow,
} from '@shared/contract/usage';
import { hierarchy, treemap } from 'd3-hierarchy';
import { computed, useTemplateRef } from 'vue';
import { t } from '../../i18n/text';
import { useElementSize } from '../../ui/element-size';
import { figureOf, historyShare, nameOf } from './figures';

/** A folder's rows as tiles, whose area is their amount. The table beside it has the same rows for the keyboard. */
const { folder, by, isEstimate } = defineProps<{ folder: UsageFolder; by: Measure; isEstimate: boolean }>();
const emit = defineEmits<{ open: [row: UsageRow] }>();

interface Part {
  readonly amounts: Amounts;
  readonly row?: UsageRow;
  readonly children?: Part[];
}

/** The least room for a tile's text. Px. */
const LABEL = { width: 44, height: 38 };

const size = useElementSize(useTemplateRef<HTMLElement>('map'));
const tiles = computed(() => {
  const parts: Part[] = folder.rows.map((row) => ({ amounts: row, row }));
  if (folder.rest) parts.push({ amounts: folder.rest });
  const root = hierarchy<Part>({ amounts: folder.total, children: parts });
  root.sum((part) => (part.children ? 0 : amountOf(part.amounts, by)));
  const laidOut = treemap<Part>().size([size.value.width, size.value.height]).paddingInner(2).round(true)(
    root,
  );
  return (laidOut.children ?? [])
    .filter(({ x0, x1, y0, y1 }) => x1 > x0 && y1 > y0)
    .map(({ data: { amounts, row }, x0, x1, y0, y1 }) => ({
      row,
      name: row ? nameOf(row, folder.path) : t('usage.rest'),
      figure: figureOf(amounts, by, isEstimate),
      history: `${100 * historyShare(amounts, by)}%`,
      hasLabel: x1 - x0 >= LABEL.width && y1 - y0 >= LABEL.height,
      place: { left: `${x0}px`, top: `${y0}px`, width: `${x1 - x0}px`, height: `${y1 - y0}px` },
    }));
});
</script>

<template>
  <div class="flex h-72 min-w-0 flex-col gap-1.5">
    <div
      ref="map"
      class="relative flex-1 overflow-hidden rounded-md"
      role="img"
      :aria-label="t('usage.treemap', { measure: t(`usage.measure.${by}`) })"
    >
      <button
        v-for="(tile, index) in tiles"
        :key="index"
        type="button"
        tabindex="-1"
        class="tile absolute flex flex-col overflow-hidden rounded-sm text-left text-xs"
        :class="tile.row ? 'ring-ink-muted ring-inset hover:ring-1' : 'cursor-default opacity-70'"
        :style="{ ...tile.place, '--history': tile.history }"
        :data-hint="t('usage.tile', { name: tile.name, figure: tile.figure })"
        @click="tile.row && emit('open', tile.row)"
      >
        <template v-if="tile.hasLabel">
          <span class="w-full truncate px-1.5 pt-1 font-medium" :class="tile.row ? 'font-mono' : ''">{{
            tile.name
          }}</span>
          <span class="w-full truncate px-1.5">{{ tile.figure }}</span>
        </template>
      </button>
      <p
        v-if="amountOf(folder.total, by) === 0"
        class="grid h-full place-content-center bg-sunken text-ink-muted"
      >
        {{ t(`usage.none.${by}`) }}
      </p>
    </div>
    <p v-if="by === 'bytes'" class="flex items-center gap-1.5 text-xs text-ink-muted" aria-hidden="true">
      <span class="tile size-3 rounded-sm [--history:0%]"></span>{{ t('usage.measure.liveBytes') }}
      <span class="tile ml-2 size-3 rounded-sm [--history:100%]"></span>{{ t('usage.measure.historyBytes') }}
    </p>
  </div>
</template>

<style scoped>
/* History fills a tile from the bottom, and is paler than live data, as in the members' bars. */
.tile {
  background: linear-gradient(
    to top,
    color-mix(in srgb, var(--accent) 20%, var(--surface)) var(--history),
    color-mix(in srgb, var(--accent) 44%, var(--surface)) var(--history)
  );
}
</style>
