<script setup lang="ts">
import { computed } from 'vue';
import UiButton from '../../../ui/buttons/UiButton.vue';
import type { MenuItem } from '../../../ui/overlays/menu';

/** A menu's actions as buttons. A disabled one says why. */
const { items } = defineProps<{ items: readonly MenuItem[] }>();
const buttons = computed(() => items.filter((item) => item.kind === 'item'));
</script>

<template>
  <UiButton
    v-for="button in buttons"
    :key="button.id"
    :class="{ destroys: button.danger }"
    :icon="button.icon"
    :refusal="button.disabled ? button.hint : null"
    @click="button.run()"
    >{{ button.label }}</UiButton
  >
</template>
