<script setup lang="ts">
import { t } from '../../../i18n/text';
import UiBanner from '../../../ui/UiBanner.vue';
import { useClusters } from '../state/clusters';

/** Warns that a restore did not finish, so the current cluster still has its old data. */
const clusters = useClusters();
</script>

<template>
  <div v-if="clusters.current?.recoveryUndone" class="shrink-0 px-3 pt-3">
    <UiBanner
      tone="warn"
      :title="t('local.recovery.undone.title', { name: clusters.current.name })"
      :text="t('local.recovery.undone.text')"
    />
  </div>
</template>
