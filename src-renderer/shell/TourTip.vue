<script setup lang="ts">
import { Lightbulb, X } from '@lucide/vue';
import { computed, nextTick, reactive, watch } from 'vue';
import { runCommand } from '../actions/commands';
import { useConnection } from '../connection/current';
import { t } from '../i18n/text';
import { useMembers } from '../members/members';
import { shownArea } from '../navigation/shown-area';
import { useSettings } from '../settings/settings';
import UiButton from '../ui/buttons/UiButton.vue';
import UiIconButton from '../ui/buttons/UiIconButton.vue';
import { reservesSpace, type Scene, stepAfter, tipFor, tourCommands } from './tour';

/** One quiet line that says what one could try next, until the tour is over or the user has enough of it. */
const settings = useSettings();
const connection = useConnection();
const members = useMembers();

const step = computed(() => settings.state?.tour ?? 'done');
const seen = reactive(new Set<string>());
watch(shownArea, (area) => seen.add(area));
watch(step, () => seen.clear());
const scene = computed((): Scene => ({
  cluster: connection.cluster,
  members: members.state,
  area: shownArea.value,
  seen,
}));
const next = computed(() => stepAfter(step.value, scene.value));
watch(next, (tour) => {
  if (tour !== step.value) void settings.update({ tour });
});
const tip = computed(() => tipFor(next.value, scene.value));
const proposed = computed(() => (tip.value ? tourCommands[tip.value] : []));

/** An area registers its own commands once it is shown. */
async function doIt(): Promise<void> {
  for (const command of proposed.value) {
    runCommand(command);
    await nextTick();
  }
}
</script>

<template>
  <aside
    v-if="tip || reservesSpace(next, scene)"
    :aria-label="t('shell.tour.label')"
    class="flex min-h-8 shrink-0 items-center gap-2 border-t border-line px-3 text-sm text-ink-muted [@media(max-height:520px)]:hidden"
    :class="tip ? '' : 'invisible'"
  >
    <Lightbulb class="size-3.5 shrink-0" aria-hidden="true" />
    <p v-if="tip" class="min-w-0 truncate">{{ t(`shell.tour.${tip}`) }}</p>
    <UiButton size="sm" variant="ghost" class="text-accent!" @click="doIt">{{
      t('shell.tour.try')
    }}</UiButton>
    <UiIconButton
      class="ml-auto"
      size="sm"
      :icon="X"
      :label="t('shell.tour.end')"
      @click="settings.update({ tour: 'done' })"
    />
  </aside>
</template>
