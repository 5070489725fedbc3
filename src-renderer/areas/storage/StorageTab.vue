<script setup lang="ts">
import { useConnection } from '../../connection/current';
import { useAreas } from '../../navigation/area';
import MemberSpaces from './MemberSpaces.vue';

/** The Storage tab: the members' space, and then the sections of other areas. */
const connection = useConnection();
const sections = useAreas().flatMap(({ storageSection }) => storageSection ?? []);
</script>

<template>
  <div v-if="connection.ref" :key="JSON.stringify(connection.ref)" class="flex flex-col gap-6 p-3">
    <MemberSpaces />
    <component :is="section" v-for="(section, index) in sections" :key="index" />
  </div>
</template>
