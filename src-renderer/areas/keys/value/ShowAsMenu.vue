<script setup lang="ts">
import { ChevronDown } from '@lucide/vue';
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import type { MenuItem } from '../../../ui/overlays/menu';
import UiMenu from '../../../ui/overlays/UiMenu.vue';

/** The menu of the ways to show a value. */
defineProps<{ items: MenuItem[] }>();
</script>

<template>
  <UiMenu :label="t('values.showAs')" :items="items">
    <template #trigger>
      <UiButton size="sm" variant="ghost">
        {{ t('values.showAs') }}<ChevronDown class="ml-1 inline size-3.5" aria-hidden="true" />
      </UiButton>
    </template>
  </UiMenu>
</template>
