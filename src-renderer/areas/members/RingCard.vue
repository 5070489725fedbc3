<script setup lang="ts">
import { TriangleAlert, Unplug } from '@lucide/vue';
import { computed } from 'vue';
import { formatList } from '../../i18n/list';
import { t } from '../../i18n/text';
import { isLeaderlessByCut, type MemberView } from '../../members/nodes';
import { lookOf } from '../../members/role-look';
import UiEndpoint from '../../ui/UiEndpoint.vue';
import { figuresHintOf, figuresOf, headlineOf, noteOf, statsOf, termOf } from './card-figures';
import { type CardSize, type RingScale, WITH_FIGURES } from './ring';

/** One node of the ring: its name, its role by colour, shape and word, and as many figures as it has room for. */
const { view, members, size, scale, chosen, cutFrom } = defineProps<{
  view: MemberView;
  /** All of the ring. */
  members: readonly MemberView[];
  size: CardSize;
  scale: RingScale;
  chosen: boolean;
  /** Names of the members from which it is cut off. */
  cutFrom: readonly string[];
}>();

/** From this height on, the figures have labels, and a row of their own. Pixels. */
const WITH_LABELS = 86;
const stats = computed(() =>
  scale === 'desk' && size.width >= WITH_FIGURES ? statsOf(view, members) : null,
);
const hasFoot = computed(() => stats.value !== null && size.height >= WITH_LABELS);
const note = computed(() => noteOf(view, members));
const figuresHint = computed(() => figuresHintOf(view, termOf(members)));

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
    class="card flex h-full flex-col overflow-hidden rounded-xl leading-[1.15] transition-[border-color,box-shadow,background-color] duration-300"
    :class="[
      look.border,
      view.role === 'leader' ? 'leads' : '',
      view.role === 'down' ? 'border-dashed bg-canvas' : 'bg-surface',
      chosen ? 'chosen' : '',
    ]"
    :style="{ fontSize: `${size.text}px` }"
  >
    <div
      class="flex min-h-0 flex-1 items-center"
      :class="stats ? 'gap-2.5 px-2.5' : 'gap-[0.6em] px-[0.5em]'"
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
          <span v-if="stats && !hasFoot" class="ml-1 shrink-0 text-sm font-medium" :class="look.text">{{
            headlineOf(view)
          }}</span>
        </span>
        <span v-if="hasFoot" class="block truncate leading-4">
          <span class="font-medium" :class="look.text">{{ headlineOf(view) }}</span>
          <span v-if="note" :data-hint="figuresHint" class="text-ink-muted"> · {{ note }}</span>
        </span>
        <!-- What has no room wraps out of sight. -->
        <span
          v-else-if="stats"
          class="briefs flex max-h-5 flex-wrap overflow-hidden leading-5 text-ink-muted"
        >
          <span v-if="note" :data-hint="figuresHint">{{ note }}</span>
          <template v-for="stat in stats" :key="stat.label">
            <span
              v-if="stat.brief"
              :data-hint="stat.hint"
              class="whitespace-nowrap tabular-nums"
              :class="stat.isWarning ? 'text-warn' : ''"
              >{{ stat.brief }}</span
            >
          </template>
        </span>
        <span v-else class="block max-h-[2lh] overflow-hidden">
          <span class="block font-medium" :class="look.text">{{ headlineOf(view) }}</span>
          <!-- What has no room is left out whole. The last part is first here, so it is the one that stays. -->
          <span :data-hint="figuresHint" class="flex flex-row-reverse flex-wrap justify-end text-ink-muted">
            <span v-for="part in figuresOf(view, members).toReversed()" :key="part" class="whitespace-pre">{{
              part
            }}</span>
          </span>
        </span>
      </span>
    </div>
    <div
      v-if="hasFoot"
      class="grid h-[42%] shrink-0 grid-cols-[1.15fr_1fr_1fr] items-center gap-x-1.5 border-t border-line px-2.5 leading-4"
    >
      <span v-for="stat in stats" :key="stat.label" :data-hint="stat.hint" class="whitespace-nowrap">
        <span class="block text-xs leading-3.5 text-ink-muted">{{ stat.label }}</span>
        <span class="block tabular-nums" :class="stat.isWarning ? 'text-warn' : 'text-ink'">{{
          stat.value
        }}</span>
      </span>
    </div>
  </div>
</template>

<style scoped>
.card {
  border-width: var(--ring-stroke);
}
.briefs > * + *::before {
  content: '·';
  margin-inline: 3px;
  color: var(--ink-faint);
}
.leads {
  box-shadow:
    0 0 0 1px var(--leader-line),
    0 0 0 5px color-mix(in srgb, var(--leader-fill) 26%, transparent);
}
/* The gap keeps the accent from mixing with the colour of the role. */
.chosen {
  box-shadow:
    0 0 0 3px var(--canvas),
    0 0 0 4.5px var(--accent);
}
.leads.chosen {
  box-shadow:
    0 0 0 3px color-mix(in srgb, var(--leader-fill) 26%, var(--canvas)),
    0 0 0 4.5px var(--accent);
}
</style>
