<script setup lang="ts">
import type { Phase } from '@shared/contract/timeline';
import { computed } from 'vue';
import { t } from '../../../i18n/text';
import type { NodeRole } from '@shared/contract/health';
import { lookOf } from '../../../members/role-look';
import { engine } from '../../../rpc/engine';
import { useLatest } from '../chart/latest';

/** What each node was at one time, in the shapes and colours of the ring. */
const { view, at } = defineProps<{ view: string | null; at: number }>();

const roles: Readonly<Record<Phase, NodeRole>> = {
  leader: 'leader',
  follower: 'follower',
  'pre-candidate': 'candidate',
  candidate: 'candidate',
  learner: 'learner',
  paused: 'paused',
  down: 'down',
  starting: 'starting',
  unknown: 'silent',
};
const picture = useLatest(
  () => (view === null ? null : { view, from: at, to: at + 1, pixels: 1 }),
  (frame) => engine.timeline.picture(frame),
);
const cards = computed(() =>
  picture.value?.lanes.map(({ node, spans: [span] }) => {
    const { phase = 'unknown', term = null, isCutOff = false } = span ?? {};
    const role = t(`timeline.phase.${phase}`);
    const word = isCutOff ? t('timeline.phaseCutOff', { phase: role }) : role;
    const text = term === null ? word : t('timeline.phaseInTerm', { phase: word, term });
    return { node, text, look: lookOf({ role: roles[phase], node: null }) };
  }),
);
</script>

<template>
  <ul
    class="grid min-h-12 grid-cols-[repeat(auto-fill,minmax(180px,1fr))] gap-2"
    :aria-label="t('replay.nodes')"
  >
    <li
      v-for="{ node, text, look } in cards"
      :key="node"
      class="flex h-12 items-center gap-2 rounded-xl border-2 bg-surface px-2"
      :class="look.border"
    >
      <span class="flex size-7 shrink-0 items-center justify-center rounded-full" :class="look.disc">
        <component :is="look.icon" class="size-4" aria-hidden="true" />
      </span>
      <span class="min-w-0">
        <span class="block truncate font-semibold">{{ node }}</span>
        <span class="block truncate text-sm" :class="look.text">{{ text }}</span>
      </span>
    </li>
  </ul>
</template>
