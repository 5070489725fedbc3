<script setup lang="ts">
import type { ClusterParts } from '../../members/cluster-kind';
import UiBadge from '../../ui/UiBadge.vue';
import UiMenu from '../../ui/overlays/UiMenu.vue';
import UiEndpoint from '../../ui/UiEndpoint.vue';

/** The cluster's name, and the menu of its actions. Slot: the actions on the whole cluster. */
const { parts } = defineProps<{
  parts: Pick<ClusterParts, 'name' | 'menu' | 'menuLabel' | 'badges'>;
}>();
</script>

<template>
  <header class="flex min-h-11 shrink-0 flex-wrap items-center gap-2 px-3 py-1">
    <!-- The name is inside the component. -->
    <!-- eslint-disable-next-line vuejs-accessibility/heading-has-content -->
    <h2 class="flex min-w-0 text-lg font-semibold"><UiEndpoint :text="parts.name" /></h2>
    <UiMenu :label="parts.menuLabel" :items="parts.menu" />
    <template v-for="badge in parts.badges" :key="badge.id">
      <UiBadge
        :tone="badge.tone"
        :icon="badge.icon"
        :data-hint="badge.hint"
        v-bind="badge.hint ? { tabindex: 0, role: 'note' } : {}"
        >{{ badge.text }}</UiBadge
      >
    </template>
    <slot />
  </header>
</template>
