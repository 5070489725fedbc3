<script setup lang="ts">
import uPlot from 'uplot';
import 'uplot/dist/uPlot.min.css';
import { computed, onScopeDispose, useTemplateRef, watch } from 'vue';
import { useElementSize } from '../../ui/element-size';
import { onTheme } from '../../ui/on-theme';
import { scale } from '../../ui/scale';
import type { Chart } from './charts';
import type { Values } from './lines';
import { type Line, plotOptions, type Scene } from './plot';

/** Lines over time, as a picture. Its card says the same in words. */
const { chart, times, lines, scene } = defineProps<{
  chart: Chart;
  times: readonly number[];
  lines: readonly (Line & { readonly values: Values })[];
  scene: Scene;
}>();
const emit = defineEmits<{ point: [index: number | null] }>();

const host = useTemplateRef('host');
const size = useElementSize(host);
const data = computed((): uPlot.AlignedData => [[...times], ...lines.map(({ values }) => values)]);
let plot: uPlot | null = null;

function create(): void {
  plot?.destroy();
  plot = null;
  if (!host.value || size.value.width === 0) return;
  const pointed = (index: number | null) => emit('point', index);
  const options = plotOptions({ chart, lines, scene: () => scene, scale: scale.value, pointed });
  plot = new uPlot({ ...options, ...size.value }, data.value, host.value);
}

const looks = () => lines.map(({ colour }) => colour).join();
watch([looks, scale, size, data, () => scene], (now, before) => {
  if (!plot || now[0] !== before[0] || now[1] !== before[1]) create();
  else {
    if (now[2] !== before[2]) plot.setSize(size.value);
    plot.setData(data.value);
  }
});
onScopeDispose(onTheme(create));
onScopeDispose(() => plot?.destroy());
</script>

<template>
  <div class="relative h-36" aria-hidden="true">
    <div ref="host" class="absolute inset-0 overflow-hidden" :style="{ zoom: 1 / scale }" />
  </div>
</template>
