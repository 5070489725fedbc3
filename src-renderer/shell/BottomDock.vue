<script setup lang="ts">
import { ChevronDown, ChevronUp } from '@lucide/vue';
import { computed, nextTick, useTemplateRef, watch } from 'vue';
import { useConnection } from '../connection/current';
import { t } from '../i18n/text';
import UiIconButton from '../ui/buttons/UiIconButton.vue';
import UiResizeHandle from '../ui/UiResizeHandle.vue';
import {
  clampHeight,
  DEFAULT_HEIGHT,
  KEPT_ABOVE,
  MIN_HEIGHT,
  type PanelId,
  useDock,
} from '../navigation/dock';
import ErrorBoundary from './ErrorBoundary.vue';
import NeedsCluster from './NeedsCluster.vue';
import { useAreas } from '../navigation/area';
import { useWindowSize } from '../ui/scale';

/** The dock at the bottom: a row of tabs that is always there, and the panel above which one can put away. */
const { open, panel, height, asked } = useDock();
const connection = useConnection();
const windowSize = useWindowSize();
const shownHeight = computed({
  get: () => clampHeight(height.value, windowSize.value.height),
  set: (px) => (height.value = px),
});
const panels = useAreas().flatMap(({ id, panel: each }) => (each ? [{ id, ...each }] : []));
const shown = computed(() => panels.find(({ id }) => id === panel.value));

/** The part of a panel that takes the focus: a terminal's input or a list; the panel itself while it has neither. */
const content = useTemplateRef<HTMLElement>('content');
watch(asked, async () => {
  await nextTick();
  (
    content.value?.querySelector<HTMLElement>('textarea, [role="listbox"], [role="grid"]') ?? content.value
  )?.focus();
});

/** A tab opens its panel; the tab of the open panel closes it. */
function press(id: PanelId): void {
  open.value = !(open.value && panel.value === id);
  panel.value = id;
}
</script>

<template>
  <section class="flex shrink-0 flex-col" :aria-label="t('shell.dock.label')">
    <UiResizeHandle
      v-if="open"
      v-model="shownHeight"
      :label="t('shell.dock.resize')"
      :min="MIN_HEIGHT"
      :max="Math.max(MIN_HEIGHT, windowSize.height - KEPT_ABOVE)"
      controls="dock-panel"
      @reset="height = DEFAULT_HEIGHT"
    />
    <div class="flex h-8 shrink-0 items-center gap-1 border-t border-line bg-surface pr-1.5 pl-2">
      <button
        v-for="each in panels"
        :key="each.id"
        type="button"
        class="-mb-px flex h-8 items-center gap-1.5 border-b-2 px-2 text-sm transition-colors duration-100 focus-visible:-outline-offset-2"
        :class="
          open && panel === each.id
            ? 'border-accent text-ink'
            : 'border-transparent text-ink-muted hover:text-ink'
        "
        :aria-expanded="open && panel === each.id"
        aria-controls="dock-panel"
        @click="press(each.id)"
      >
        <component :is="each.icon" class="size-3.5" aria-hidden="true" />
        {{ t(each.title) }}
      </button>
      <UiIconButton
        class="ml-auto"
        size="sm"
        :icon="open ? ChevronDown : ChevronUp"
        :label="open ? t('shell.dock.close') : t('shell.dock.open')"
        @click="open = !open"
      />
    </div>
    <div
      v-if="open"
      id="dock-panel"
      ref="content"
      role="group"
      tabindex="-1"
      :aria-label="shown && t(shown.title)"
      class="min-h-0 overflow-hidden border-t border-line bg-surface focus-visible:-outline-offset-2"
      :style="{ height: `${shownHeight}px` }"
    >
      <ErrorBoundary :key="panel">
        <NeedsCluster v-if="shown?.needsCluster && connection.snapshot" :title="shown.title" />
        <component :is="shown.component" v-else-if="shown" />
      </ErrorBoundary>
    </div>
  </section>
</template>
