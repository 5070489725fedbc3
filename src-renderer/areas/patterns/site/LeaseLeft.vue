<script setup lang="ts">
import type { Meaning } from '@shared/contract/patterns';
import { computed } from 'vue';
import { t } from '../../../i18n/text';
import TimeBar from '../../../values/TimeBar.vue';
import { useSeconds } from '../state/seconds';
import { endOf } from './words';

/** The time that a lease has left, or a Kubernetes term. */
const {
  lease,
  term,
  listedAt = 0,
} = defineProps<{ lease: string | null; term?: Meaning['term']; listedAt?: number }>();
const { now, left } = useSeconds(() => lease);
const life = computed(() => {
  if (!term) return lease === null ? 'none' : left.value;
  return (
    endOf(term, listedAt, now.value) ?? { left: Math.floor((term.endsAt - now.value) / 1000), ttl: term.ttl }
  );
});
</script>

<template>
  <span v-if="typeof life === 'object'" class="flex items-center gap-1.5 whitespace-nowrap">
    <TimeBar class="min-w-6 flex-1" :remaining-ms="life.left * 1000" :granted-ttl="life.ttl" />{{
      t('patterns.lease.left', life)
    }}
  </span>
  <span v-else :class="life === 'ended' ? 'text-danger' : 'text-ink-muted'">{{
    life ? t(`patterns.lease.${life}`) : '…'
  }}</span>
</template>
