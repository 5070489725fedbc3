<script setup lang="ts">
import { t } from '../../../i18n/text';
import UiBanner from '../../../ui/UiBanner.vue';
import { useClusters } from '../state/clusters';

/** Tells that the shown cluster has its old data, although the user began to replace it. */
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
