<script setup lang="ts">
import EtcdChanged from './EtcdChanged.vue';
import StillLinked from './faults/StillLinked.vue';
import LeftByDrill from './LeftByDrill.vue';
import LosingData from './node/LosingData.vue';
import OpenToPages from './faults/OpenToPages.vue';
import RecoveryUndone from './recovery/RecoveryUndone.vue';
import UnreadableClusters from './UnreadableClusters.vue';

/** What the user should know about the clusters of this machine, above the cluster that is shown. */
</script>

<template>
  <LosingData />
  <UnreadableClusters />
  <RecoveryUndone />
  <EtcdChanged />
  <OpenToPages />
  <StillLinked />
  <LeftByDrill />
</template>
