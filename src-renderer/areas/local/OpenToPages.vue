<script setup lang="ts">
import type { ClusterNode } from '@shared/contract/local';
import { computed, ref } from 'vue';
import { t } from '../../i18n/text';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiBanner from '../../ui/UiBanner.vue';
import RestartNotice from './faults/RestartNotice.vue';
import { needsDirectLinks } from './faults/still-linked';
import { useClusters } from './state/clusters';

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

/** No restart helps here, and the cause is the same for all clusters, so the notice can be dismissed for good. */
const STORED = 'quorate.local.noSocket';
const isDismissed = ref(localStorage.getItem(STORED) !== null);
function dismiss(): void {
  isDismissed.value = true;
  localStorage.setItem(STORED, 'dismissed');
}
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
  <div v-if="!isDismissed && openBy('no-socket').length > 0" class="shrink-0 px-3 pt-3">
    <UiBanner
      tone="info"
      :title="t('local.openToPages.peerTitle', { name })"
      :text="t('local.openToPages.noSocket')"
    >
      <template #actions>
        <UiButton size="sm" @click="dismiss">{{ t('local.openToPages.dismiss') }}</UiButton>
      </template>
    </UiBanner>
  </div>
</template>
