<script setup lang="ts">
import { defineAsyncComponent } from 'vue';
import { registerLockCommands } from './commands';
import { useWriteQuestions } from './questions';

/** The question before a write, and the commands of the lock. */
const ConfirmWrite = defineAsyncComponent(() => import('./ConfirmWrite.vue'));
const asked = useWriteQuestions();
registerLockCommands();
</script>

<template>
  <ConfirmWrite v-if="asked" :key="asked.id" :question="asked.question" @answer="asked.answer" />
</template>
