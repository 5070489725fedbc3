<script setup lang="ts">
import { textWidth } from '@shared/text-width';
import { computed } from 'vue';
import { t } from '../../i18n/text';
import type { NewElection } from '../../members/cluster-kind';
import type { MemberView } from '../../members/nodes';
import type { Vacancy } from '@shared/contract/health';
import { formatMs, formatNumber } from '../../words/format';
import { termOf } from './card-figures';

/** The disc in the middle of the ring: the term, and why there is no leader, or how long the election took that is just over. */
const { radius, members, vacancy, elected } = defineProps<{
  /** Pixels. */
  radius: number;
  members: readonly MemberView[];
  /** Why there is no leader; null while somebody leads. */
  vacancy: Vacancy | null;
  elected: NewElection | null;
}>();

const lines = computed(() => {
  const term = termOf(members);
  const [label, figure] = [t('members.ring.term'), term === null ? '–' : formatNumber(term)];
  if (vacancy === 'noQuorum' || (vacancy !== null && term !== null)) {
    const tone = vacancy === 'noQuorum' ? 'danger' : 'candidate';
    return { tone, above: label, figure, below: t(`members.ring.vacant.${vacancy}`) } as const;
  }
  if (elected === null) return { tone: 'calm', above: label, figure, below: null } as const;
  return {
    tone: 'leader',
    above: t(elected.lackedQuorum ? 'members.ring.noLeaderFor' : 'members.ring.electedIn'),
    figure: formatMs(elected.afterMs),
    below: t('members.ring.nodeTerm', { term: figure }),
  } as const;
});

const hint = computed(() =>
  [t('members.ring.termHint'), ...(vacancy === 'noQuorum' ? [t('members.ring.quorumHint')] : [])].join('\n'),
);

const tones = {
  calm: { ring: 'stroke-line-strong', below: '' },
  leader: { ring: 'stroke-leader-line', below: 'fill-ink-muted' },
  candidate: { ring: 'stroke-candidate', below: 'fill-candidate' },
  danger: { ring: 'stroke-danger', below: 'fill-danger' },
} as const;
/** Font sizes. A long figure is smaller, so that it stays inside the disc. */
const small = computed(() => Math.max(12, radius * 0.25));
const large = computed(() =>
  Math.min(
    radius * (lines.value.below === null ? 0.68 : 0.56),
    (radius * 2.7) / textWidth(lines.value.figure),
  ),
);
</script>

<template>
  <g text-anchor="middle" :data-hint="hint">
    <circle
      class="fill-surface transition-[stroke] duration-300"
      :class="tones[lines.tone].ring"
      :r="radius"
    />
    <g :transform="`translate(0 ${lines.below === null ? small * 0.6 : 0})`">
      <text class="fill-ink-muted" :font-size="small" :y="-large * 0.36 - small * 0.45">{{
        lines.above
      }}</text>
      <text class="fill-ink font-semibold" :font-size="large" :y="large * 0.36">{{ lines.figure }}</text>
      <text
        v-if="lines.below !== null"
        class="font-medium"
        :class="tones[lines.tone].below"
        :font-size="small"
        :y="large * 0.36 + small * 1.15"
      >
        {{ lines.below }}
      </text>
    </g>
  </g>
</template>

<style scoped>
circle {
  stroke-width: var(--ring-stroke);
}
@media (forced-colors: active) {
  circle {
    fill: Canvas;
    stroke: CanvasText;
  }
  text {
    fill: CanvasText;
  }
}
</style>
