<script setup lang="ts">
import EtcdChanged from './EtcdChanged.vue';
import LeftByDrill from './LeftByDrill.vue';
import LosingData from './node/LosingData.vue';
import UnprotectedNodes from './faults/UnprotectedNodes.vue';
import RecoveryUndone from './recovery/RecoveryUndone.vue';
import RollingNotice from './upgrade/RollingNotice.vue';
import UnreadableClusters from './UnreadableClusters.vue';

/** What the user should know about the clusters of this machine, above the cluster that is shown. */
</script>

<template>
  <LosingData />
  <UnreadableClusters />
  <RecoveryUndone />
  <EtcdChanged />
  <RollingNotice />
  <UnprotectedNodes />
  <LeftByDrill />
</template>
