<script setup lang="ts">
import { computed } from 'vue';
import { commands, runCommand } from '../../actions/commands';
import { t } from '../../i18n/text';
import { openClusterTab } from '../../navigation/cluster-tab';
import { openArea } from '../../navigation/shown-area';
import UiButton from '../../ui/buttons/UiButton.vue';
import CopyableText from '../../words/CopyableText.vue';
import LevelBadge from './LevelBadge.vue';
import type { RemedyButton } from './words/remedies';
import type { Entry } from './words/report';

/** A finding that needs a look, with its evidence and its remedy. */
const { entry } = defineProps<{ entry: Entry }>();

/** Why the button's command cannot run now, as on a read-only connection. */
const refusal = computed(
  () => commands.value.find(({ id }) => id === `storage.${entry.remedy?.button}`)?.disabledReason?.() ?? null,
);

function press(button: RemedyButton): void {
  if (button === 'access') openArea('access');
  else if (button !== 'compact' && button !== 'defragment') openClusterTab(button);
  else if (!runCommand(`storage.${button}`)) openClusterTab('storage');
}
</script>

<template>
  <li class="flex flex-col gap-2 rounded-lg border border-line bg-surface p-3">
    <div class="flex items-baseline gap-2">
      <LevelBadge :level="entry.level" />
      <h3 class="min-w-0 font-semibold">{{ entry.title }}</h3>
    </div>
    <div class="select-text">
      <p v-for="line in entry.evidence" :key="line" class="wrap-anywhere">{{ line }}</p>
    </div>
    <template v-if="entry.remedy">
      <p class="text-ink-muted">{{ entry.remedy.text }}</p>
      <div class="flex flex-wrap items-center gap-2">
        <UiButton size="sm" :refusal @click="press(entry.remedy.button)">
          {{ t(`doctor.button.${entry.remedy.button}`) }}
        </UiButton>
        <CopyableText
          v-if="entry.remedy.command"
          :text="entry.remedy.command"
          :what="t('doctor.theCommand')"
        />
      </div>
    </template>
  </li>
</template>
