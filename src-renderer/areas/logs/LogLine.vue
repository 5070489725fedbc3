<script setup lang="ts">
import type { LogRow } from '@shared/contract/logs';
import { t } from '../../i18n/text';
import { formatClockMs } from '../../words/format';
import type { LogColumn } from './columns';
import { levelClass } from './level';
import MarkedText from '../../words/MarkedText.vue';
import { fieldsLine, messageLine } from './line';

/** One log line in one row, cut off where it does not fit. Undefined while it loads. */
const { row, columns, search } = defineProps<{
  row: LogRow | undefined;
  columns: readonly LogColumn[];
  /** Matches are highlighted. */
  search: string;
}>();
</script>

<template>
  <div class="list-row h-full text-sm">
    <template v-for="column in row ? columns : []" :key="column">
      <template v-if="row">
        <span v-if="column === 'time'" class="cell font-mono text-xs text-ink-faint">{{
          formatClockMs(row.at)
        }}</span>
        <span v-else-if="column === 'node'" class="cell font-mono text-xs text-ink-muted">{{
          row.node
        }}</span>
        <span v-else-if="column === 'level'" class="cell text-xs" :class="levelClass[row.level]">{{
          t(`logs.levelWord.${row.level}`)
        }}</span>
        <span v-else-if="column === 'caller'" class="cell font-mono text-xs text-ink-faint">{{
          row.caller
        }}</span>
        <span v-else class="cell" translate="no">
          <span :class="row.at === null ? 'font-mono text-xs' : ''"
            ><MarkedText :text="messageLine(row)" :search="search" ignore-case
          /></span>
          <span class="ml-2.5 font-mono text-xs text-ink-faint"
            ><MarkedText :text="fieldsLine(row)" :search="search" ignore-case
          /></span>
        </span>
      </template>
    </template>
  </div>
</template>
