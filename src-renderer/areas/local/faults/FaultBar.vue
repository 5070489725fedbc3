<script setup lang="ts">
import { Unplug, X } from '@lucide/vue';
import { computed } from 'vue';
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiIconButton from '../../../ui/buttons/UiIconButton.vue';
import { formatClock } from '../../../words/format';
import { useClusters } from '../state/clusters';
import { faultText } from '../../../words/faults';

/** The faults that last, each with its way back. */
const clusters = useClusters();
const cluster = computed(() => clusters.current);
const heal = (id: string | null) => {
  if (cluster.value) void clusters.heal(cluster.value.id, id);
};
</script>

<template>
  <section
    v-if="cluster && cluster.faults.length > 0"
    class="flex shrink-0 flex-wrap items-center gap-2 px-3 pb-2"
    :aria-label="t('local.faults.label')"
  >
    <span
      v-for="{ id, at, fault } in cluster.faults"
      :key="id"
      class="flex h-6 items-center gap-1.5 rounded-md border border-cutoff bg-surface pl-2 text-sm"
    >
      <Unplug class="size-3.5 shrink-0 text-cutoff" aria-hidden="true" />
      <span>{{ faultText(fault) }}</span>
      <span class="text-xs text-ink-muted">{{ formatClock(at) }}</span>
      <UiIconButton
        size="sm"
        :icon="X"
        :label="t('local.faults.healOne', { fault: faultText(fault) })"
        @click="heal(id)"
      />
    </span>
    <UiButton size="sm" :busy="clusters.busy(`heal ${cluster.id}`)" @click="heal(null)">
      {{ t(cluster.faults.length === 1 ? 'local.faults.heal' : 'local.faults.healAll') }}
    </UiButton>
  </section>
</template>
