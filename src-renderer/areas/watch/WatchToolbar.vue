<script setup lang="ts">
import { ArrowDownToLine, Eraser, Pause, Play } from '@lucide/vue';
import type { WatchInfo } from '@shared/contract/watch';
import { computed, useId, useTemplateRef } from 'vue';
import { failureSentence } from '../../i18n/failure-text';
import { t } from '../../i18n/text';
import UiBadge from '../../ui/UiBadge.vue';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiIconButton from '../../ui/buttons/UiIconButton.vue';
import UiToggle from '../../ui/buttons/UiToggle.vue';
import UiListCount from '../../ui/list/UiListCount.vue';
import UiSearchInput from '../../ui/form/UiSearchInput.vue';
import UiSelect from '../../ui/form/UiSelect.vue';
import { formatNumber } from '../../words/format';
import { changeChoiceNames, useWatchFilter } from './filter';
import { useWatches } from './watches';
import WatchState from './WatchState.vue';

/** The state of the watch, the actions on it, and the filter of its log. */
const { watch, length, stale } = defineProps<{ watch: WatchInfo; length: number; stale: boolean }>();
const emit = defineEmits<{ pause: []; clear: [] }>();
const filter = useWatchFilter();
const watches = useWatches();
const follows = computed({
  get: () => watches.follows(watch.id),
  set: (on) => watches.follow(watch.id, on),
});
const id = useId();
const searchField = useTemplateRef<{ readonly focus: () => void }>('searchField');
defineExpose({ focusSearch: () => searchField.value?.focus() });

const scopes = ['any', 'key', 'value'] as const;
const scopeOptions = computed(() =>
  scopes.map((value) => ({ value, label: t(`watch.withinKinds.${value}`) })),
);
const scope = computed({
  get: () => filter.within,
  set: (value: string) => (filter.within = scopes.find((each) => each === value) ?? 'any'),
});
const changeOptions = computed(() =>
  changeChoiceNames.map((value) => ({ value, label: t(`watch.changeKinds.${value}`) })),
);
const changes = computed({
  get: () => filter.changes,
  set: (value: string) => (filter.changes = changeChoiceNames.find((each) => each === value) ?? 'all'),
});
const mistake = computed(() => {
  const found = filter.mistake;
  if (!found) return null;
  const data = { position: found.at, found: found.found };
  return failureSentence({ code: 'ESCAPE_INVALID', data });
});
</script>

<template>
  <div role="toolbar" :aria-label="t('watch.toolbar')" class="border-b border-line px-3 py-1">
    <div class="flex min-h-7 flex-wrap items-center gap-x-2 gap-y-1">
      <WatchState :watch="watch" :stale="watches.stale" />
      <UiButton
        :data-hint="t(watch.paused ? 'watch.resumeHint' : 'watch.pauseHint')"
        size="sm"
        :icon="watch.paused ? Play : Pause"
        @click="emit('pause')"
      >
        {{ t(watch.paused ? 'watch.resume' : 'watch.pause') }}
      </UiButton>
      <UiIconButton :icon="Eraser" size="sm" :label="t('watch.clear')" @click="emit('clear')" />
      <UiToggle
        v-model="follows"
        :icon="ArrowDownToLine"
        :label="t('watch.follow')"
        :hint="t('watch.followHint')"
      />
      <UiSearchInput
        ref="searchField"
        v-model="filter.typed"
        mono
        class="max-w-56 min-w-32 flex-1"
        :label="t('watch.search')"
        :placeholder="t('watch.searchHint')"
        :invalid="mistake !== null"
        :described-by="mistake === null ? undefined : `${id}-search`"
      />
      <div class="w-40 shrink-0">
        <UiSelect v-model="scope" size="sm" :options="scopeOptions" :label="t('watch.within')" />
      </div>
      <div class="w-32 shrink-0">
        <UiSelect v-model="changes" size="sm" :options="changeOptions" :label="t('watch.changes')" />
      </div>
      <UiBadge v-if="stale" tone="warn">{{ t('watch.state.stale') }}</UiBadge>
      <UiListCount
        class="ml-auto"
        :count="t('watch.events', { n: formatNumber(length) }, length)"
        :dropped="
          watch.dropped > 0 ? t('watch.dropped', { n: formatNumber(watch.dropped) }, watch.dropped) : null
        "
        :hint="t('watch.droppedHint')"
      />
    </div>
    <p v-if="mistake" :id="`${id}-search`" class="text-xs text-danger" role="alert">
      {{ mistake }}
    </p>
  </div>
</template>
