<script setup lang="ts">
import type { UsageScan } from '@shared/contract/usage';
import { computed, ref } from 'vue';
import { commands, runCommand } from '../../actions/commands';
import { useConnection } from '../../connection/current';
import { t } from '../../i18n/text';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiConfirm from '../../ui/overlays/UiConfirm.vue';
import UiBanner from '../../ui/UiBanner.vue';
import { formatNumber, formatBytes } from '../../words/format';
import { figureOf } from './figures';
import { startScan } from './scan';
import UsageLink from './UsageLink.vue';
import { historyHolders } from './verdict';

/** What a scan's figures mean: the cause if it is history, and what they leave out or only estimate. */
const { scan, isCompacted, isScanning } = defineProps<{
  scan: UsageScan;
  /** Whether the cluster was compacted after the scan. */
  isCompacted: boolean;
  isScanning: boolean;
}>();
const connection = useConnection();

const holders = computed(() => historyHolders(scan));
const sizes = computed(() => ({
  history: figureOf(scan.total, 'historyBytes', scan.isEstimate),
  live: figureOf(scan.total, 'liveBytes', scan.isEstimate),
}));
const compact = computed(() => commands.value.find(({ id }) => id === 'storage.compact'));
const hasMore = computed(() => scan.readAfter !== scan.oldest);
const isAsking = ref(false);

function readFurther(): void {
  if (connection.ref) startScan(connection.ref, scan.depth + 1);
}
</script>

<template>
  <UiBanner v-if="isCompacted" tone="info" :title="t('usage.compacted')" :text="t('usage.compactedText')" />
  <UiBanner v-else-if="holders" tone="info" :title="t('usage.history', sizes)" :text="t('usage.historyText')">
    <ul class="mt-1" :aria-label="t('usage.holders')">
      <li v-for="(row, index) in holders" :key="index" class="flex gap-2 text-sm">
        <span class="min-w-0 truncate"><UsageLink :row="row" /></span>
        <span class="shrink-0">{{ figureOf(row, 'historyBytes', scan.isEstimate) }}</span>
      </li>
    </ul>
    <template v-if="compact" #actions>
      <UiButton size="sm" :refusal="compact.disabledReason?.()" @click="runCommand(compact.id)">
        {{ t('usage.compact') }}
      </UiButton>
    </template>
  </UiBanner>
  <UiBanner
    v-if="scan.unexplainedBytes > 0 && !isCompacted"
    tone="info"
    :title="t('usage.unexplained', { size: formatBytes(scan.unexplainedBytes) })"
    :text="t('usage.unexplainedText')"
  />
  <UiBanner
    v-if="scan.scope !== 'all'"
    tone="info"
    :title="t('usage.partial')"
    :text="t(`usage.scope.${scan.scope}`)"
  />
  <div v-if="scan.isEstimate" class="flex flex-wrap items-center gap-x-3 gap-y-1 text-sm text-ink-muted">
    <p>
      {{
        hasMore ? t('usage.estimateUpTo', { revision: formatNumber(scan.readAfter) }) : t('usage.estimate')
      }}
    </p>
    <UiButton v-if="hasMore" size="sm" :disabled="isScanning" @click="isAsking = true">
      {{ t('usage.further.ask') }}
    </UiButton>
  </div>
  <UiConfirm
    v-model:open="isAsking"
    :title="t('usage.further.title')"
    :text="t('usage.further.text')"
    :submit="t('usage.further.submit')"
    @confirm="readFurther"
  />
</template>
