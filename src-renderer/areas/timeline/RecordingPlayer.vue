<script setup lang="ts">
import { Pause, Play, StepBack, StepForward } from '@lucide/vue';
import type { Recording } from '@shared/contract/timeline';
import { isoOf } from '@shared/micros';
import { computed, onScopeDispose, ref } from 'vue';
import { registerCommands } from '../../actions/commands';
import { t } from '../../i18n/text';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiIconButton from '../../ui/buttons/UiIconButton.vue';
import UiSelect from '../../ui/form/UiSelect.vue';
import { formatClockMs, formatNumber } from '../../words/format';
import NodesThen from './replay/NodesThen.vue';
import { originText } from './replay/origin';
import TimelineBoard from './TimelineBoard.vue';
import { useTimeline } from './use-timeline';

/** Plays a recording at any speed, or steps through its moments. */
const { recording } = defineProps<{ recording: Recording }>();
const timeline = useTimeline({ kind: 'recording', id: recording.id }, recording);
const { cursor, active, chosenStory, list } = timeline;
const at = computed(() => cursor.value ?? recording.to);
const origin = computed(() => originText(recording));

/** A vote takes about a millisecond. */
const speeds = [0.001, 0.01, 0.1, 0.25, 1, 4, 60, 600].map((speed) => ({
  value: String(speed),
  label: `${formatNumber(speed)} ×`,
}));
const speed = ref('1');
const TICK_MS = 50;
const playing = ref<ReturnType<typeof setInterval> | null>(null);

function play(): void {
  if (active.value === null || at.value >= recording.to) timeline.pick(recording.from);
  let last = performance.now();
  playing.value = setInterval(() => {
    const passed = performance.now() - last;
    last += passed;
    timeline.pick(Math.min(recording.to, at.value + Math.round(passed * 1000 * Number(speed.value))));
    if (at.value >= recording.to || list.stale.value) pause();
  }, TICK_MS);
}
function pause(): void {
  clearInterval(playing.value ?? undefined);
  playing.value = null;
}
onScopeDispose(pause);
const toggle = () => (playing.value ? pause : play)();

function step(by: 1 | -1): void {
  pause();
  chosenStory.value = null;
  const last = list.length.value - 1;
  const first = by > 0 ? 0 : last;
  timeline.select(Math.max(0, active.value === null ? first : Math.min(last, active.value + by)));
}

registerCommands(() =>
  [
    { id: 'replay.play', title: t(playing.value ? 'replay.pause' : 'replay.play'), run: toggle },
    { id: 'replay.back', title: t('replay.back'), shortcut: 'PageUp', run: () => step(-1) },
    { id: 'replay.forward', title: t('replay.forward'), shortcut: 'PageDown', run: () => step(1) },
  ].map((command) => ({ ...command, group: t('replay.title') })),
);
</script>

<template>
  <p v-if="origin" class="shrink-0 px-3 pb-2 text-sm text-ink-muted">{{ origin }}</p>
  <NodesThen
    class="shrink-0 px-3 pb-3"
    :view="list.view.value"
    :at="Math.min(Math.floor(at), recording.to - 1)"
  />
  <TimelineBoard
    class="min-h-96 flex-1 border-t border-line bg-surface"
    :timeline="timeline"
    :name="recording.recording"
    :has-logs="recording.origin.kind !== 'remote'"
  >
    <UiIconButton size="sm" :icon="StepBack" :label="t('replay.back')" @click="step(-1)" />
    <UiButton class="w-20" size="sm" variant="primary" :icon="playing ? Pause : Play" @click="toggle">{{
      t(playing ? 'replay.pause' : 'replay.play')
    }}</UiButton>
    <UiIconButton size="sm" :icon="StepForward" :label="t('replay.forward')" @click="step(1)" />
    <div class="w-24">
      <UiSelect v-model="speed" size="sm" :options="speeds" :label="t('replay.speed')" />
    </div>
    <time class="mr-2 font-mono text-sm">{{ formatClockMs(isoOf(at)) }}</time>
  </TimelineBoard>
</template>
