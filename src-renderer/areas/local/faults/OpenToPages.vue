<script setup lang="ts">
import type { ClusterNode } from '@shared/contract/nodes';
import { computed } from 'vue';
import { t } from '../../../i18n/text';
import RestartNotice from './RestartNotice.vue';
import { needsDirectLinks } from '@shared/local/still-linked';
import { useClusters } from '../state/clusters';

/** Warns that web pages can write to the shown cluster, unless the user has chosen that with "Keep running". */
const clusters = useClusters();
const name = computed(() => clusters.current?.name ?? '');
const openBy = (why: ClusterNode['openToPages']) =>
  (clusters.current?.nodes ?? []).filter(({ openToPages }) => openToPages === why).map((node) => node.name);

const stillDirect = computed(() => {
  const { current } = clusters;
  // The switch restarts the nodes itself, if it can.
  if (!current || needsDirectLinks(current) || clusters.busy(`keep ${current.id}`)) return [];
  return openBy('direct-links');
});
</script>

<template>
  <RestartNotice
    :nodes="openBy('gateway')"
    tone="info"
    :title="t('local.openToPages.title', { name })"
    :text="t('local.openToPages.text')"
  />
  <RestartNotice
    :nodes="stillDirect"
    tone="info"
    :title="t('local.openToPages.peerTitle', { name })"
    :text="t('local.openToPages.directLinks', {}, stillDirect.length)"
  />
  <RestartNotice
    :nodes="openBy('plain-port')"
    tone="info"
    :title="t('local.openToPages.peerTitle', { name })"
    :text="t('local.openToPages.plainPort')"
  />
</template>
