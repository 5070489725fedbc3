<script setup lang="ts">
import { computed } from 'vue';
import { failureOf } from '../rpc/failure';
import UiButton from './buttons/UiButton.vue';
import { remedyFor } from './remedy';

/** The button that helps against a failure, where `UiFailure` has no room. Nothing when no remedy is known. */
const { error } = defineProps<{ error: unknown }>();
const remedy = computed(() => remedyFor(failureOf(error)));
</script>

<template>
  <UiButton v-if="remedy" size="sm" @click="remedy.run">{{ remedy.label }}</UiButton>
</template>
