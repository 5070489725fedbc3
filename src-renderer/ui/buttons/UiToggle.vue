<script setup lang="ts">
import type { Component } from 'vue';
import UiButton from './UiButton.vue';

/** A button with a word that switches something on and off. */
const { icon, label, hint } = defineProps<{
  icon: Component;
  label: string;
  /** What it does. */
  hint: string;
}>();
const on = defineModel<boolean>({ required: true });
</script>

<template>
  <UiButton :data-hint="hint" size="sm" variant="ghost" :icon="icon" :aria-pressed="on" @click="on = !on">{{
    label
  }}</UiButton>
</template>
