<script setup lang="ts">
import { FileArchive, Moon, Search, Sun } from '@lucide/vue';
import { computed } from 'vue';
import { barColourOf } from '../connection/colour';
import { useConnection } from '../connection/current';
import { t } from '../i18n/text';
import UiIconButton from '../ui/buttons/UiIconButton.vue';
import { useAreas } from '../navigation/area';
import { openArea, shownArea } from '../navigation/shown-area';
import ConnectionSwitcher from './connections/ConnectionSwitcher.vue';
import { shortcutText } from '../actions/shortcut';
import ConnectionGuards from './ConnectionGuards.vue';
import type { Theme } from './look/theme';

const { theme } = defineProps<{ theme: Theme }>();
const emit = defineEmits<{ palette: []; theme: [] }>();
const atTop = useAreas().flatMap(({ id, view }) => (view?.place === 'top' ? [{ id, ...view }] : []));
const connection = useConnection();
/** A local cluster only tints the bar, so that a remote one never looks like it. */
const background = computed(() => {
  if (connection.remote) return barColourOf(connection.remote.colour);
  return connection.colour ? `color-mix(in srgb, ${connection.colour} 10%, transparent)` : undefined;
});
</script>

<template>
  <header
    class="flex h-10 shrink-0 items-center gap-2 border-b border-line pr-2 pl-2.5"
    :class="{ 'on-bar': connection.remote }"
    :style="{ background }"
  >
    <ConnectionSwitcher />
    <button
      type="button"
      class="mx-auto flex h-7 min-w-28 shrink-8 items-center gap-2 rounded-md border border-line bg-surface px-2.5 text-sm text-ink-faint transition-colors duration-100 hover:border-line-strong hover:text-ink-muted"
      :class="connection.remote || connection.snapshot ? 'w-[min(340px,22vw)]' : 'w-[min(340px,30vw)]'"
      @click="emit('palette')"
    >
      <Search class="size-3.5 shrink-0" aria-hidden="true" />
      <span class="truncate">{{ t('shell.palette.open') }}</span>
      <kbd class="ml-auto">{{ shortcutText('Mod+K') }}</kbd>
    </button>
    <ConnectionGuards v-if="connection.remote" :remote="connection.remote" />
    <p v-else-if="connection.snapshot" class="flex min-w-0 items-center gap-1.5 text-sm" role="status">
      <span v-if="connection.snapshot.namespace" class="mr-1.5 max-w-48 truncate font-mono text-xs">
        <span class="sr-only">{{ t('guards.namespace') }}</span>
        {{ connection.snapshot.namespace }}
      </span>
      <FileArchive class="size-3.5 shrink-0" aria-hidden="true" />
      <span class="shrink-0 font-semibold">{{ t('snapshots.badge') }}</span>
    </p>
    <UiIconButton
      :icon="theme === 'dark' ? Sun : Moon"
      :label="theme === 'dark' ? t('shell.themeToLight') : t('shell.themeToDark')"
      @click="emit('theme')"
    />
    <UiIconButton
      v-for="area in atTop"
      :key="area.id"
      :icon="area.icon"
      :label="t(area.title)"
      :aria-current="shownArea === area.id ? 'page' : undefined"
      @click="openArea(shownArea === area.id ? 'members' : area.id)"
    />
  </header>
</template>
