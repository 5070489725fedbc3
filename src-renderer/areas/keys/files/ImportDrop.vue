<script setup lang="ts">
/** Imports a file that is dropped on its content. */
</script>

<template>
  <div><slot /></div>
</template>
