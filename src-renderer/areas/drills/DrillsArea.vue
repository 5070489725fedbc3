<script setup lang="ts">
import { computed, onScopeDispose } from 'vue';
import { t } from '../../i18n/text';
import { engine } from '../../rpc/engine';
import { useLive } from '../../rpc/live';
import UiBadge from '../../ui/UiBadge.vue';
import DrillDetails from './DrillDetails.vue';
import DrillProgress from './DrillProgress.vue';
import { useDrills } from './store';

/** The drills to choose from, or the one that runs. */
const drills = useDrills();
const { state } = useLive((signal) => engine.drills.list({}, { signal }));
// The user may come back from editing a file. A lost engine has its own notice.
const reload = () => void engine.drills.reload().catch(() => undefined);
window.addEventListener('focus', reload);
onScopeDispose(() => window.removeEventListener('focus', reload));
/** An edit outlives its file, which another window may delete. */
const all = computed(() => {
  const listed = state.value ?? [];
  const orphans = [...drills.drafts].filter(([id]) => state.value && listed.every((each) => each.id !== id));
  return [...listed, ...orphans.map(([id, { before }]) => ({ id, title: id, yaml: before, path: null }))];
});
const shown = computed(() => all.value.find(({ id }) => id === drills.chosen) ?? all.value[0]);
</script>

<template>
  <DrillProgress v-if="drills.run" :run="drills.run" />
  <div v-else class="flex h-full min-h-0">
    <ul
      class="w-64 max-w-1/3 shrink-0 overflow-y-auto border-r border-line bg-surface py-2"
      :aria-label="t('drills.title')"
    >
      <li v-for="{ id, title, path } in all" :key="id">
        <button
          type="button"
          class="flex h-7 w-full items-center gap-2 border-l-2 px-3 text-left hover:bg-hover focus-visible:-outline-offset-2"
          :class="id === shown?.id ? 'border-accent bg-hover font-medium' : 'border-transparent'"
          :aria-current="id === shown?.id"
          @click="drills.chosen = id"
        >
          <span class="flex-1 truncate">{{ title }}</span>
          <UiBadge v-if="drills.drafts.has(id) || path" tone="neutral">{{
            t(drills.drafts.has(id) ? 'drills.edited' : 'drills.own')
          }}</UiBadge>
        </button>
      </li>
    </ul>
    <DrillDetails v-if="shown" :key="shown.id" :drill="shown" />
  </div>
</template>
