<script setup lang="ts">
import { TriangleAlert, Unplug } from '@lucide/vue';
import { computed } from 'vue';
import { formatList } from '../../i18n/list';
import { t } from '../../i18n/text';
import { isLeaderlessByCut, type MemberView } from '../../members/nodes';
import { lookOf } from '../../members/role-look';
import UiEndpoint from '../../ui/UiEndpoint.vue';
import { headlineOf } from './card-figures';
import type { CardSize } from './ring';

/** One node of the ring: its name, its role by colour, shape and word, and one line of figures. */
const { view, size, chosen, figures, figuresHint, cutFrom } = defineProps<{
  view: MemberView;
  size: CardSize;
  chosen: boolean;
  /** See `figuresOf`. */
  figures: readonly string[];
  figuresHint: string;
  /** Names of the members from which it is cut off. */
  cutFrom: readonly string[];
}>();

const look = computed(() => lookOf(view));
const state = computed(() => view.node?.state ?? null);
const cutWords = computed(() => t('members.ring.cutFrom', { names: formatList(cutFrom) }));
/** What is wrong with a process that runs. */
const trouble = computed(() =>
  state.value?.kind === 'unhealthy' && !isLeaderlessByCut(view)
    ? t(`local.trouble.${state.value.reason.trouble}.what`)
    : null,
);
</script>

<template>
  <div
    class="card flex h-full items-center gap-[0.6em] overflow-hidden rounded-xl border-2 bg-surface px-[0.5em] leading-[1.15] transition-[border-color,box-shadow,background-color] duration-300"
    :class="[
      look.border,
      view.role === 'leader' ? 'leads border-3' : '',
      view.role === 'down' ? 'border-3 border-dashed bg-canvas' : '',
      chosen ? 'chosen' : '',
    ]"
    :style="{ fontSize: `${size.text}px` }"
  >
    <span
      class="flex shrink-0 items-center justify-center rounded-full transition-colors duration-300"
      :class="look.disc"
      :style="{ width: `${size.disc}px`, height: `${size.disc}px` }"
    >
      <component :is="look.icon" class="size-1/2" aria-hidden="true" />
    </span>
    <span class="min-w-0 flex-1">
      <span class="flex items-center gap-[0.3em]" :style="{ fontSize: `${size.name}px` }">
        <UiEndpoint
          class="font-semibold"
          :class="view.role === 'down' ? 'text-ink-muted' : 'text-ink'"
          :text="view.name"
        />
        <Unplug
          v-if="cutFrom.length > 0"
          :data-hint="cutWords"
          class="size-[0.9em] shrink-0 text-cutoff"
          :aria-label="cutWords"
        />
        <TriangleAlert
          v-if="trouble"
          :data-hint="trouble"
          class="size-[0.9em] shrink-0 text-warn"
          :aria-label="trouble"
        />
      </span>
      <span class="block max-h-[2lh] overflow-hidden">
        <span class="block font-medium" :class="look.text">{{ headlineOf(view) }}</span>
        <!-- What has no room is left out whole. The last part is first here, so it is the one that stays. -->
        <span :data-hint="figuresHint" class="flex flex-row-reverse flex-wrap justify-end text-ink-muted">
          <span v-for="part in figures.toReversed()" :key="part" class="whitespace-pre">{{ part }}</span>
        </span>
      </span>
    </span>
  </div>
</template>

<style scoped>
.leads {
  box-shadow: 0 0 0 5px color-mix(in srgb, var(--leader-fill) 30%, transparent);
}
/* The gap keeps the accent from mixing with the colour of the role. */
.chosen {
  box-shadow:
    0 0 0 3px var(--canvas),
    0 0 0 5px var(--accent);
}
.leads.chosen {
  box-shadow:
    0 0 0 3px color-mix(in srgb, var(--leader-fill) 30%, var(--canvas)),
    0 0 0 5px var(--accent);
}
</style>
