<script setup lang="ts">
import { computed, ref } from 'vue';
import { t } from '../i18n/text';
import UiButton from './buttons/UiButton.vue';
import { DiffView } from './editor/lazy';
import { linesOf, MAX_LINES } from './editor/line-count';

/**
 * A read-only diff of two texts: `inline` one above the other (for narrow places), `sides` side by side. Long
 * runs of equal lines are folded until the user expands them. Fills its container, and scrolls.
 */
const {
  before,
  after,
  beforeLabel,
  afterLabel,
  layout = 'inline',
  language = 'text',
} = defineProps<{
  before: string;
  after: string;
  /** What the texts are, such as "Theirs". */
  beforeLabel?: string | undefined;
  afterLabel?: string | undefined;
  layout?: 'inline' | 'sides' | undefined;
  language?: 'text' | 'json' | undefined;
}>();

const names = computed(() => ({
  before: beforeLabel ?? t('ui.diff.before'),
  after: afterLabel ?? t('ui.diff.after'),
}));
const collapsed = ref(true);
/** Texts with fewer lines have no run of equal lines worth folding. */
const WORTH_FOLDING = 10;
const lineCounts = computed(() => [before, after].map(linesOf));
/** What is said in place of a diff. */
const note = computed(() => {
  if (before === after) return t('ui.diff.same');
  return Math.max(...lineCounts.value) > MAX_LINES ? t('ui.diff.tooLong') : null;
});
const foldable = computed(() => note.value === null && Math.min(...lineCounts.value) > WORTH_FOLDING);
</script>

<template>
  <section
    class="isolate flex h-full min-h-0 flex-col overflow-hidden rounded-md border border-line bg-surface"
    :aria-label="t('ui.diff.label', names)"
  >
    <header
      v-if="beforeLabel !== undefined || afterLabel !== undefined || foldable"
      class="flex shrink-0 items-center border-b border-line text-xs"
    >
      <p class="min-w-0 truncate px-2.5 py-1 text-danger" :class="{ 'flex-1': layout === 'sides' }">
        − {{ names.before }}
      </p>
      <p
        class="min-w-0 flex-1 truncate py-1 pr-2.5 text-ok"
        :class="layout === 'sides' ? 'border-l border-line pl-2.5' : ''"
      >
        + {{ names.after }}
      </p>
      <UiButton v-if="foldable" variant="ghost" size="sm" @click="collapsed = !collapsed">
        {{ collapsed ? t('ui.diff.showAll') : t('ui.diff.showChanges') }}
      </UiButton>
    </header>
    <p v-if="note" class="p-2.5 text-sm text-ink-muted">{{ note }}</p>
    <div v-else class="min-h-0 flex-1 overflow-auto select-text">
      <DiffView
        :before="before"
        :after="after"
        :before-label="names.before"
        :after-label="names.after"
        :layout="layout"
        :language="language"
        :collapsed="collapsed && foldable"
      />
    </div>
  </section>
</template>
