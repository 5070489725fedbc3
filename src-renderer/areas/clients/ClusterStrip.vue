<script setup lang="ts">
import { computed } from 'vue';
import { t } from '../../i18n/text';
import { headlineLine } from '../../members/headline';
import { useMembers } from '../../members/members';
import { useAreas } from '../../navigation/area';
import UiBadge from '../../ui/UiBadge.vue';

/** Who leads, with the cluster's own buttons and faults, so that the user can cause a failover and see what the clients do. */
const { stale } = defineProps<{ stale: boolean }>();
const members = useMembers();
const local = useAreas().find(({ clusterKind }) => clusterKind?.kind === 'local')?.clusterKind;
const headline = computed(() => headlineLine(members.state?.health.headline ?? { kind: 'asking' }));
</script>

<template>
  <header class="shrink-0 border-b border-line">
    <div class="flex min-h-11 flex-wrap items-center gap-2 px-3 py-1">
      <p class="flex min-w-32 flex-[100_1_0] items-center gap-2" role="status">
        <component :is="headline.icon" class="size-4 shrink-0" :class="headline.tone" aria-hidden="true" />
        {{ headline.text }}
      </p>
      <UiBadge v-if="stale" tone="warn">{{ t('clients.stale') }}</UiBadge>
      <component :is="local.headerEnd" v-if="local" />
    </div>
    <component :is="local.faults" v-if="local?.faults" />
  </header>
</template>
