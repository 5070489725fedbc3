<script setup lang="ts">
import { leaseText } from '@shared/lease-id';
import type { LeaseRow } from '@shared/contract/leases';
import { computed } from 'vue';
import { formatList } from '../../i18n/list';
import { t } from '../../i18n/text';
import { firstKeyText, keysWords, type LeaseColumn } from './columns';
import KeepAliveBadge from './KeepAliveBadge.vue';
import { formatSeconds, isInDoubt, timeLeft } from './time/lease-time';
import TimeBar from '../../values/TimeBar.vue';

/** A lease as a row; undefined while it loads. */
const { row, remainingMs, isUnanswered, columns } = defineProps<{
  row: LeaseRow | undefined;
  /** Time left now; null when unknown. */
  remainingMs: number | null;
  isUnanswered: boolean;
  columns: readonly LeaseColumn[];
}>();

/** The row as a list of what it says, for screen readers. */
const spoken = computed(() => {
  if (!row) return '';
  const parts = [t('leases.spoken.lease', { id: leaseText(row.id) })];
  if (isInDoubt(remainingMs, isUnanswered)) parts.push(t('leases.timeUnknown'));
  else if (row.life) {
    const granted = formatSeconds(row.life.grantedTtl);
    parts.push(t('leases.spoken.left', { left: timeLeft(remainingMs), granted }));
  }
  if (typeof row.keys === 'number') parts.push(t('leases.spoken.keys', { n: keysWords(row) }, row.keys));
  if (row.firstKey) parts.push(firstKeyText(row));
  if (row.keepAlive) parts.push(t(`leases.keepAlive.${row.keepAlive.kind}`));
  return formatList(parts);
});
</script>

<template>
  <div class="h-full">
    <span class="sr-only">{{ spoken }}</span>
    <div v-if="row" aria-hidden="true" class="list-row h-full text-sm">
      <template v-for="column in columns" :key="column">
        <span v-if="column === 'id'" class="cell font-mono text-xs">{{ leaseText(row.id) }}</span>
        <span v-else-if="column === 'remaining'" class="cell flex items-center gap-2.5">
          <span class="w-[84px] shrink-0 text-right">{{ timeLeft(remainingMs, isUnanswered) }}</span>
          <TimeBar
            v-if="row.life"
            class="min-w-0 flex-1"
            :remaining-ms="remainingMs ?? 0"
            :granted-ttl="row.life.grantedTtl"
          />
        </span>
        <span v-else-if="column === 'granted'" class="cell text-right text-ink-muted">{{
          row.life ? formatSeconds(row.life.grantedTtl) : ''
        }}</span>
        <span
          v-else-if="column === 'keys'"
          class="cell text-right"
          :class="row.keys === 0 ? 'text-ink-faint' : ''"
          >{{ keysWords(row) }}</span
        >
        <span v-else-if="column === 'firstKey'" class="cell font-mono text-xs text-ink-muted">{{
          firstKeyText(row)
        }}</span>
        <span v-else class="cell flex items-center">
          <KeepAliveBadge v-if="row.keepAlive" :state="row.keepAlive" />
        </span>
      </template>
    </div>
  </div>
</template>
