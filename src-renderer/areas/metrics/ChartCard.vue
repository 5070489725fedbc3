<script setup lang="ts">
import { CircleAlert, CircleCheck, Info, TriangleAlert } from '@lucide/vue';
import type { ChartName, MetricsState, Verdict } from '@shared/contract/metrics';
import { computed, ref } from 'vue';
import { t } from '../../i18n/text';
import { formatClock } from '../../words/format';
import { charts, limitLinesOf } from './charts';
import { type MemberLines, valueAt } from './lines';
import TimePlot from './TimePlot.vue';
import { toneOf, verdictText } from './words';

/** One chart with its verdict, and each member's figures: the latest, or those under the pointer. */
const { name, verdict, state, members, spanMs } = defineProps<{
  name: ChartName;
  verdict: Verdict;
  state: MetricsState;
  members: readonly MemberLines[];
  spanMs: number;
}>();

const MIN_SPAN_MS = 60_000;
const TONES = {
  ok: { icon: CircleCheck, ink: 'text-ok' },
  warn: { icon: TriangleAlert, ink: 'text-warn' },
  danger: { icon: CircleAlert, ink: 'text-danger' },
  neutral: { icon: Info, ink: 'text-ink-faint' },
};
const tone = computed(() => TONES[toneOf(verdict)]);
const chart = computed(() => charts[name]);
const title = computed(() => t(`metrics.chart.${name}.title`));

const series = computed(() => {
  const { figure, second } = chart.value;
  return members.map((member) => ({
    ...member,
    first: member.valuesOf(figure),
    second: second ? member.valuesOf(second.figure) : null,
  }));
});
const lines = computed(() =>
  series.value.flatMap(({ colour, first, second }) => [
    { colour, isDashed: false, values: first },
    ...(second ? [{ colour, isDashed: true, values: second }] : []),
  ]),
);
const scene = computed(() => {
  const to = Math.max(state.times.at(-1) ?? 0, state.marks.at(-1)?.at ?? 0);
  // A short history fills the chart.
  const from = Math.max(to - spanMs, Math.min(state.times[0] ?? to, to - MIN_SPAN_MS));
  return { from, to, limits: limitLinesOf(name, state.members), marks: state.marks };
});

const pointed = ref<number | null>(null);
const pointedTime = computed(() => {
  const at = pointed.value === null ? undefined : state.times[pointed.value];
  return at === undefined ? null : t('metrics.figuresAt', { time: formatClock(new Date(at).toISOString()) });
});
const figures = computed(() => {
  const { format, second: both } = chart.value;
  const index = pointed.value ?? state.times.length - 1;
  return series.value.map(({ first, second, ...member }) => {
    const [one, other] = [valueAt(first, index), second && valueAt(second, index)];
    if (one === null) return { ...member, text: t('metrics.noFigure') };
    const text = both && other ? t(both.text, { first: format(one), second: format(other) }) : format(one);
    return { ...member, text };
  });
});
</script>

<template>
  <section
    :aria-label="title"
    class="flex min-w-0 flex-col gap-1.5 rounded-md border border-line bg-surface p-3"
  >
    <header class="flex items-baseline justify-between gap-2">
      <h3 class="shrink-0 text-sm font-semibold">{{ title }}</h3>
      <span class="truncate text-xs text-ink-muted">{{
        pointedTime ?? t(`metrics.chart.${name}.about`)
      }}</span>
    </header>
    <p class="flex min-h-9 gap-1.5 text-sm">
      <component :is="tone.icon" class="mt-0.5 size-3.5 shrink-0" :class="tone.ink" aria-hidden="true" />
      <span class="min-w-0 break-words">{{ verdictText(name, verdict) }}</span>
    </p>
    <TimePlot :chart="chart" :times="state.times" :lines="lines" :scene="scene" @point="pointed = $event" />
    <ul :aria-label="pointedTime ?? t('metrics.latest')" class="flex flex-wrap gap-x-3 gap-y-0.5 text-xs">
      <li v-for="member in figures" :key="member.key" class="flex min-w-0 items-center gap-1">
        <span class="h-[3px] w-2.5 shrink-0 rounded-full" :style="{ background: member.colour }" />
        <span class="truncate text-ink-muted">{{ member.name }}</span>
        <span class="shrink-0 tabular-nums">{{ member.text }}</span>
      </li>
    </ul>
  </section>
</template>
