<script setup lang="ts">
import { registerConnectionCommands } from './commands';
import { provideConnectionRemedies } from './remedies';
import RouteQuestions from './RouteQuestions.vue';

/** Everything that can ask for a dialog about connections. */
registerConnectionCommands();
provideConnectionRemedies();
</script>

<template>
  <RouteQuestions />
</template>
