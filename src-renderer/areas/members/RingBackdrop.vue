<script setup lang="ts">
import { computed } from 'vue';
import type { LinkWords, NewElection } from '../../members/cluster-kind';
import { leaderOf, type MemberView } from '../../members/nodes';
import { serves, type Vacancy } from '@shared/contract/health';
import { useApplied } from './applied';
import { linkBetween, type Link, type Point, pointOn, type RingLayout } from './ring';
import RingHub from './RingHub.vue';

/** The layer behind the cards: the leader's links to the others, and the hub in the middle. */
const { layout, members, vacancy, elected, linkTrouble, line } = defineProps<{
  layout: RingLayout;
  members: readonly MemberView[];
  /** Why there is no leader; null while somebody leads. */
  vacancy: Vacancy | null;
  /** The election that is just over; null for none. */
  elected: NewElection | null;
  /** See `ClusterParts`. */
  linkTrouble: (from: string, to: string) => LinkWords | null;
  /** What the user draws across the ring. */
  line: { readonly from: Point; readonly to: Point } | null;
}>();

const applied = useApplied(() => members);
const links = computed(() => {
  const leader = leaderOf(members);
  const from = members.findIndex((view) => view === leader);
  return members.flatMap((view, index) => {
    const link = index === from ? null : linkBetween(layout, from, index);
    if (!link) return [];
    const trouble = linkTrouble(leader?.name ?? '', view.name);
    return [
      {
        key: `${leader?.id ?? ''} ${view.id}`,
        path: pathOf(link),
        end: `translate(${link.to.x} ${link.to.y}) rotate(${arrivalOf(link)})`,
        live: serves(view.role) && !view.row?.isStalled && trouble?.isCut !== true,
        trouble: trouble && { ...trouble, at: labelOf(link) },
        /** Changes with each message that the member has applied. */
        applied: applied.value.get(view.row?.status?.memberId ?? ''),
      },
    ];
  });
});

/** Where the words of a link stand: in its middle, or further towards the member where the hub would hide them. */
function labelOf(link: Link): Point {
  const isFree = ({ x, y }: Point) => Math.hypot(x - layout.hub.x, y - layout.hub.y) > layout.card.hub + 16;
  const places = [0.5, 0.6, 0.7, 0.8, 0.9].map((share) => pointOn(link, share));
  return places.find(isFree) ?? pointOn(link, 0.5);
}

function pathOf({ from, via, to }: Link): string {
  return `M${from.x},${from.y} Q${via.x},${via.y} ${to.x},${to.y}`;
}
/** The direction in which a link arrives. Degrees. */
function arrivalOf({ via, to }: Link): number {
  return (Math.atan2(to.y - via.y, to.x - via.x) * 180) / Math.PI;
}
</script>

<template>
  <svg class="absolute inset-0" :width="layout.area.width" :height="layout.area.height" aria-hidden="true">
    <g v-for="link in links" :key="link.key" class="link" :class="link.live ? 'live' : 'dead'">
      <path class="line transition-[stroke,opacity] duration-300" :d="link.path" />
      <template v-if="link.live">
        <path class="arrow" d="M-9,-4.5 L1,0 L-9,4.5 Z" :transform="link.end" />
        <path v-if="link.applied" :key="link.applied" class="pulse" :d="link.path" pathLength="100" />
      </template>
      <text
        v-if="link.trouble"
        class="trouble"
        text-anchor="middle"
        :x="link.trouble.at.x"
        :y="link.trouble.at.y + 4"
      >
        {{ link.trouble.text }}
      </text>
    </g>
    <RingHub
      v-if="members.length > 1"
      :transform="`translate(${layout.hub.x} ${layout.hub.y})`"
      :radius="layout.card.hub"
      :members="members"
      :vacancy="vacancy"
      :elected="elected"
    />
    <line v-if="line" class="drawn" :x1="line.from.x" :y1="line.from.y" :x2="line.to.x" :y2="line.to.y" />
  </svg>
</template>

<style scoped>
.link {
  animation: fade-in 400ms ease-out;
}
.line,
.pulse {
  fill: none;
  stroke-width: calc(1.5 * var(--ring-stroke));
}
.live .line {
  stroke: var(--leader-line);
}
.arrow {
  fill: var(--leader-line);
  stroke: var(--leader-line);
  stroke-width: calc(2 * var(--ring-stroke) - 2px);
}
.dead .line {
  stroke: var(--stroke);
  stroke-dasharray: 3 5;
}
.trouble {
  fill: var(--cutoff);
  font-size: 13px;
  font-weight: 600;
  paint-order: stroke;
  stroke: var(--canvas);
  stroke-width: 6px;
}
.drawn {
  stroke: var(--cutoff);
  stroke-width: 3;
  stroke-dasharray: 8 6;
}
/* A short stretch of the link that travels from the leader to the member, once. */
.pulse {
  stroke: var(--leader-fill);
  stroke-width: calc(4 * var(--ring-stroke));
  stroke-linecap: round;
  stroke-dasharray: 6 200;
  stroke-dashoffset: -110;
  animation: travel 700ms ease-in-out;
}
@keyframes travel {
  from {
    stroke-dashoffset: 6;
  }
  to {
    stroke-dashoffset: -100;
  }
}
@media (forced-colors: active) {
  .live .line {
    stroke: CanvasText;
  }
  .arrow {
    fill: CanvasText;
  }
  .dead .line {
    stroke: GrayText;
  }
}
@media (prefers-reduced-motion: reduce) {
  .pulse {
    display: none;
  }
}
</style>
