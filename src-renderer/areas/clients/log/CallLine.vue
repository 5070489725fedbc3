<script setup lang="ts">
import type { CallLogRow } from '@shared/contract/clients';
import { computed } from 'vue';
import KeyText from '../../../values/KeyText.vue';
import { type CallColumn, callCell } from './columns';

/** One call, or a gap in the log. */
const { row, columns } = defineProps<{ row: CallLogRow; columns: readonly CallColumn[] }>();
const text = (column: CallColumn) => callCell(row, column).text;
const hasFailed = computed(() => row.kind === 'call' && row.status !== 0 && row.status !== 'cancelled');

const looks = {
  time: 'text-ink-faint',
  client: '',
  member: 'text-ink-muted',
  method: '',
  duration: 'text-right text-ink-muted',
  revision: 'text-right text-ink-muted',
} as const;
</script>

<template>
  <div class="list-row h-full font-mono text-xs">
    <template v-if="row.kind === 'call'">
      <template v-for="column in columns" :key="column">
        <!-- Cut at its start, because keys that share a prefix differ at their end. -->
        <span v-if="column === 'key'" class="cell text-left" dir="rtl"
          ><KeyText dir="ltr" :text="text(column)" one-line
        /></span>
        <span
          v-else-if="column === 'result'"
          class="cell"
          :class="hasFailed ? 'text-danger' : 'text-ink-muted'"
          :data-hint="row.message ? text(column) : undefined"
          >{{ text(column) }}</span
        >
        <span v-else class="cell" :class="looks[column]">{{ text(column) }}</span>
      </template>
    </template>
    <span v-else class="cell col-[1/-1] text-ink-faint">
      {{ text('time') }} <span class="ml-2 font-sans">{{ text('key') }}</span>
    </span>
  </div>
</template>
