<script setup lang="ts">
import { fullestOf, fullnessOf } from '@shared/etcd/space';
import { computed } from 'vue';
import { t } from '../../i18n/text';
import { shareText, sizeText } from '../../members/space-words';
import { useStorage } from '../../members/storage';
import { openClusterTab } from '../../navigation/cluster-tab';

/** The fullest database in the status bar. It leads to the Storage tab. */
const storage = useStorage();
const fullest = computed(() => fullestOf(storage.state?.members ?? []));
const TONES = { roomy: 'text-ink', nearly: 'text-warn', full: 'text-danger' } as const;
</script>

<template>
  <button
    v-if="fullest"
    type="button"
    class="flex shrink-0 items-center gap-1 rounded-sm hover:underline"
    :data-hint="t('storage.status.hint')"
    :aria-description="t('storage.status.hint')"
    @click="openClusterTab('storage')"
  >
    {{ t('storage.status.label') }}
    <b class="font-medium" :class="TONES[fullnessOf(fullest)]">
      {{ sizeText(fullest) }}
      <template v-if="fullnessOf(fullest) !== 'roomy'">· {{ shareText(fullest) }}</template>
    </b>
  </button>
</template>
