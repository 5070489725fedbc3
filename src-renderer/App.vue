<script setup lang="ts">
import type { Settings } from '@shared/contract/settings';
import { computed, ref, useTemplateRef } from 'vue';
import { useConnection } from './connection/current';
import { t } from './i18n/text';
import { useSettings } from './settings/settings';
import AreaRail from './shell/AreaRail.vue';
import { useAreas } from './navigation/area';
import { isPresenting } from './navigation/presenting';
import { shownArea } from './navigation/shown-area';
import { commands, listenForShortcuts, runCommand } from './actions/commands';
import ChangeDialogs from './changes/ChangeDialogs.vue';
import { followAddress } from './navigation/address';
import { announceDeletedConnections } from './shell/deleted-connections';
import BottomDock from './shell/BottomDock.vue';
import ErrorBoundary from './shell/ErrorBoundary.vue';
import HeldWrites from './shell/HeldWrites.vue';
import NeedsCluster from './shell/NeedsCluster.vue';
import { useInterfaceSize } from './shell/look/interface-size';
import TransportBanner from './shell/TransportBanner.vue';
import { registerShellCommands } from './shell/shell-commands';
import { paletteItems, recentCommands, remember } from './shell/palette-items';
import ShortcutList from './shell/ShortcutList.vue';
import StatusBar from './shell/status/StatusBar.vue';
import { toggled, useTheme } from './shell/look/theme';
import TopBar from './shell/TopBar.vue';
import TourTip from './shell/TourTip.vue';
import { reportUnexpected } from './shell/unexpected';
import UiHint from './ui/overlays/UiHint.vue';
import UiPalette from './ui/overlays/UiPalette.vue';
import UiToasts from './ui/overlays/UiToasts.vue';
const settings = useSettings();
const theme = useTheme(() => settings.state?.theme ?? null);
useInterfaceSize(() => settings.state?.interfaceSize ?? null);
async function change(to: Partial<Settings>): Promise<void> {
  if (!(await settings.update(to))) reportUnexpected(settings.refused?.error);
}
const toggleTheme = () => void change({ theme: toggled(theme.value) });

const main = useTemplateRef<HTMLElement>('main');
const connection = useConnection();
const areas = useAreas();
const area = computed(() => areas.find(({ id }) => id === shownArea.value)?.view);
const always = areas.flatMap((each) => [each.always ?? [], each.dialogs ?? []].flat());

const paletteOpen = ref(false);
const items = computed(() => {
  if (!paletteOpen.value) return [];
  const all = commands.value.filter(({ id }) => id !== 'palette');
  return paletteItems(all, { area: shownArea.value, recent: recentCommands() });
});
function choose(id: string): void {
  remember(id);
  runCommand(id);
}
registerShellCommands({
  openPalette: () => (paletteOpen.value = true),
  toggleTheme,
  setSize: (interfaceSize) => void change({ interfaceSize }),
});
listenForShortcuts();
announceDeletedConnections();
followAddress();
</script>

<template>
  <div class="flex h-full flex-col">
    <a
      href="#main"
      class="sr-only focus:not-sr-only focus:absolute focus:top-1 focus:left-1 focus:z-90 focus:rounded-md focus:bg-raised focus:px-3 focus:py-1.5"
      @click.prevent="main?.focus()"
    >
      {{ t('shell.skip') }}
    </a>
    <h1 v-if="isPresenting" class="sr-only">{{ t('members.stage.audience') }}</h1>
    <TopBar v-else :theme="theme" @palette="paletteOpen = true" @theme="toggleTheme" />
    <TransportBanner />
    <HeldWrites />
    <div class="flex min-h-0 flex-1">
      <AreaRail v-if="!isPresenting" />
      <div class="flex min-w-0 flex-1 flex-col">
        <main
          id="main"
          ref="main"
          tabindex="-1"
          class="min-h-0 flex-1 overflow-x-hidden overflow-y-auto outline-none"
          :aria-label="area && t(area.title)"
        >
          <!-- In a low window, the dock would leave an area no room for its rows. -->
          <div class="h-full min-h-64 overflow-hidden">
            <ErrorBoundary :key="shownArea">
              <NeedsCluster v-if="area?.needsCluster && connection.snapshot" :title="area.title" />
              <component :is="area.component" v-else-if="area" />
            </ErrorBoundary>
          </div>
        </main>
        <div v-show="!isPresenting" class="contents"><TourTip /></div>
        <BottomDock v-if="!isPresenting" />
      </div>
    </div>
    <UiToasts />
    <StatusBar v-if="!isPresenting" />
    <UiPalette
      v-model:open="paletteOpen"
      :items="items"
      :label="t('shell.palette.label')"
      :placeholder="t('shell.palette.search')"
      :empty="(filter) => t('shell.palette.empty', { filter })"
      @choose="choose"
    />
    <component :is="each" v-for="(each, index) in always" :key="index" />
    <ChangeDialogs />
    <ShortcutList />
    <UiHint />
  </div>
</template>
