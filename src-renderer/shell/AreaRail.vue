<script setup lang="ts">
import { t } from '../i18n/text';
import { useAreas } from '../navigation/area';
import { openArea, shownArea } from '../navigation/shown-area';

/** The areas of the connection, at the left. */
const onRail = useAreas().flatMap(({ id, view }) => (view?.place === 'rail' ? [{ id, ...view }] : []));
</script>

<template>
  <nav
    class="flex w-16 shrink-0 flex-col gap-1 overflow-x-hidden overflow-y-auto border-r border-line p-1.5 [scrollbar-width:none]"
    :aria-label="t('shell.areas')"
  >
    <button
      v-for="area in onRail"
      :key="area.id"
      type="button"
      class="flex h-11 flex-col items-center justify-center gap-0.5 rounded-md text-2xs transition-colors duration-100"
      :class="
        shownArea === area.id
          ? 'bg-accent/12 font-medium text-accent'
          : 'text-ink-muted hover:bg-hover hover:text-ink'
      "
      :aria-current="shownArea === area.id ? 'page' : undefined"
      @click="openArea(area.id)"
    >
      <component :is="area.icon" class="size-[18px]" :stroke-width="1.75" aria-hidden="true" />
      {{ t(area.title) }}
    </button>
  </nav>
</template>
