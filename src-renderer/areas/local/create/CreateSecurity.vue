<script setup lang="ts">
import type { ClusterSecurity } from '@shared/contract/local-security';
import { clusterSecurities } from '@shared/contract/securities';
import { computed } from 'vue';
import { t } from '../../../i18n/text';
import UiSegmented from '../../../ui/form/UiSegmented.vue';

/** What protects the client ports, and what that means for a client. */
const { security } = defineProps<{ security: ClusterSecurity }>();
const emit = defineEmits<{ change: [security: ClusterSecurity] }>();
const options = computed(() =>
  clusterSecurities.map((value) => ({ value, label: t(`security.name.${value}`) })),
);

function choose(value: string): void {
  emit('change', clusterSecurities.find((each) => each === value) ?? security);
}
</script>

<template>
  <div class="flex flex-col gap-1">
    <span class="text-sm font-medium text-ink-muted" aria-hidden="true">{{ t('security.label') }}</span>
    <UiSegmented
      :label="t('security.label')"
      :options="options"
      :model-value="security"
      @update:model-value="choose"
    />
    <p class="text-xs text-ink-faint" aria-live="polite">{{ t(`security.means.${security}`) }}</p>
  </div>
</template>
