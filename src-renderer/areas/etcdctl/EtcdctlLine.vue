<script setup lang="ts">
import { Check, CircleQuestionMark, Copy, SquareTerminal, X } from '@lucide/vue';
import type { CommandRow } from '@shared/contract/etcdctl';
import { visibleLine } from '@shared/visible-text';
import { computed } from 'vue';
import { t } from '../../i18n/text';
import UiBadge from '../../ui/UiBadge.vue';
import UiIconButton from '../../ui/buttons/UiIconButton.vue';
import KeyText from '../../values/KeyText.vue';
import { formatClock, formatNumber } from '../../words/format';
import { type CommandColumn, resultWords } from './columns';

/** A command in one row, cut off where it does not fit. Undefined while it loads. */
const { row, columns, active, disabledReason, movedNote } = defineProps<{
  row: CommandRow | undefined;
  columns: readonly CommandColumn[];
  /** Whether to show its buttons without the pointer on it. */
  active: boolean;
  /** Why it cannot be typed into a terminal; null when it can. */
  disabledReason: string | null;
  /** Set when its connection has other endpoints now. */
  movedNote: string | null;
}>();
const emit = defineEmits<{ copy: []; run: [] }>();
const result = computed(() => (row ? resultWords(row) : ''));
</script>

<template>
  <div class="group list-row h-full">
    <template v-for="column in row ? columns : []" :key="column">
      <template v-if="row">
        <span v-if="column === 'time'" class="cell font-mono text-xs text-ink-faint">{{
          formatClock(row.at)
        }}</span>
        <span v-else-if="column === 'result'" class="cell">
          <!-- Keyboard users hear why a command failed in the active row. -->
          <span
            :data-hint="result"
            role="img"
            :tabindex="row.failure && active ? 0 : undefined"
            :aria-label="result"
          >
            <CircleQuestionMark
              v-if="row.failure?.code === 'OUTCOME_UNKNOWN'"
              class="inline size-3.5 text-warn"
              aria-hidden="true"
            />
            <X v-else-if="row.failure" class="inline size-3.5 text-danger" aria-hidden="true" />
            <Check v-else class="inline size-3.5 text-ok" aria-hidden="true" />
          </span>
        </span>
        <span v-else-if="column === 'area'" class="cell text-xs text-ink-muted">{{
          t(`etcdctl.areas.${row.area}`)
        }}</span>
        <span v-else class="cell flex items-center gap-2.5">
          <code class="min-w-0 truncate font-mono text-sm"
            ><KeyText :text="visibleLine(row.start)" one-line
          /></code>
          <span v-if="row.length > row.start.length" class="shrink-0 text-xs text-ink-faint"
            >… {{ t('etcdctl.cut', { n: formatNumber(row.length) }) }}</span
          >
          <UiBadge v-if="row.caveat" :data-hint="t(`etcdctl.caveat.${row.caveat}`)" tone="warn">{{
            t(row.caveat === 'keptNewer' ? 'etcdctl.deletesMore' : 'etcdctl.notRunnable')
          }}</UiBadge>
          <UiBadge v-if="movedNote" :data-hint="movedNote" tone="warn">{{
            t('etcdctl.oldEndpoints')
          }}</UiBadge>
          <span
            class="ml-auto flex shrink-0 gap-0.5"
            :class="active ? '' : 'opacity-0 group-hover:opacity-100 focus-within:opacity-100'"
          >
            <UiIconButton size="sm" :icon="Copy" :label="t('etcdctl.copy')" @click.stop="emit('copy')" />
            <UiIconButton
              v-if="row.caveat === null"
              size="sm"
              :icon="SquareTerminal"
              :disabled="disabledReason !== null"
              :label="disabledReason ?? t('etcdctl.run')"
              @click.stop="emit('run')"
            />
          </span>
        </span>
      </template>
    </template>
  </div>
</template>
