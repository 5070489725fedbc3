<script setup lang="ts">
import { computed } from 'vue';
import { t } from '../../i18n/text';
import RestartNotice from './faults/RestartNotice.vue';
import { useClusters } from './state/clusters';

/** Tells that web pages can read and write the shown cluster, because an earlier Quorate started its nodes. */
const clusters = useClusters();
const open = computed(() =>
  (clusters.current?.nodes ?? []).filter(({ openToPages }) => openToPages).map(({ name }) => name),
);
</script>

<template>
  <RestartNotice
    :nodes="open"
    tone="info"
    :title="t('local.openToPages.title', { name: clusters.current?.name ?? '' })"
    :text="t('local.openToPages.text')"
  />
</template>
