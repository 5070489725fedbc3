<script setup lang="ts">
import { SquareTerminal } from '@lucide/vue';
import { drillGroups, type ListedDrill } from '@shared/contract/drills';
import { computed, onScopeDispose, ref, watch } from 'vue';
import { t } from '../../i18n/text';
import { engine } from '../../rpc/engine';
import { useLive } from '../../rpc/live';
import UiButton from '../../ui/buttons/UiButton.vue';
import DrillDetails from './DrillDetails.vue';
import DrillProgress from './DrillProgress.vue';
import DrillRow from './DrillRow.vue';
import RunProgramDialog from './RunProgramDialog.vue';
import { useDrills } from './store';

/** The drills to choose from, or the one that runs. */
const drills = useDrills();
const { state } = useLive((signal) => engine.drills.list({}, { signal }));
// The user may come back from editing a file. A lost engine has its own notice.
const reload = () => void engine.drills.reload().catch(() => undefined);
window.addEventListener('focus', reload);
onScopeDispose(() => window.removeEventListener('focus', reload));
/** An edit outlives its file, which another window may delete. */
const all = computed((): ListedDrill[] => {
  const listed = (state.value ?? []).map((each) =>
    each.path === null ? { ...each, title: drills.dictionary[each.title] ?? each.title } : each,
  );
  const orphans = [...drills.drafts].filter(([id]) => state.value && listed.every((each) => each.id !== id));
  const unsaved = { path: null, group: 'own', seconds: null, last: null } as const;
  return [...listed, ...orphans.map(([id, { before }]) => ({ id, title: id, yaml: before, ...unsaved }))];
});
const groups = computed(() =>
  drillGroups
    .map((name) => ({ name, listed: all.value.filter(({ group }) => group === name) }))
    .filter(({ listed }) => listed.length > 0),
);
const shown = computed(() => all.value.find(({ id }) => id === drills.chosen) ?? all.value[0]);
const isAskingForProgram = ref(false);
watch(
  () => drills.run,
  () => (isAskingForProgram.value = false),
);
</script>

<template>
  <DrillProgress v-if="drills.run" :run="drills.run" />
  <div v-else class="flex h-full min-h-0">
    <div class="flex w-80 max-w-1/3 shrink-0 flex-col border-r border-line bg-surface">
      <div class="border-b border-line p-2">
        <UiButton class="w-full" :icon="SquareTerminal" @click="isAskingForProgram = true">{{
          t('program.open')
        }}</UiButton>
      </div>
      <div class="min-h-0 overflow-y-auto pb-2" role="group" :aria-label="t('drills.title')">
        <template v-for="{ name, listed } in groups" :key="name">
          <p class="px-3.5 pt-3 pb-1 text-xs font-semibold text-ink-muted">{{ t(`drills.group.${name}`) }}</p>
          <ul :aria-label="t(`drills.group.${name}`)">
            <li v-for="drill in listed" :key="drill.id">
              <DrillRow
                :drill="drill"
                :is-shown="drill.id === shown?.id"
                :is-edited="drills.drafts.has(drill.id)"
                @click="drills.chosen = drill.id"
              />
            </li>
          </ul>
        </template>
      </div>
    </div>
    <DrillDetails v-if="shown" :key="shown.id" :drill="shown" />
    <RunProgramDialog v-if="isAskingForProgram" :listed="all" @close="isAskingForProgram = false" />
  </div>
</template>
