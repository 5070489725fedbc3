<script setup lang="ts">
import type { HistoryRow, KeyVersion } from '@shared/contract/history';
import { t } from '../../../i18n/text';
import { formatBytes, formatNumber } from '../../../words/format';
import { previewText } from '../preview/previews';

/** A row of a key's history. `read` is what is known of a version. */
defineProps<{ row: HistoryRow | undefined; read: KeyVersion | undefined; isFirst: boolean }>();
</script>

<template>
  <div class="list-row h-full text-xs">
    <template v-if="row?.kind === 'version'">
      <span class="cell font-mono">
        {{ formatNumber(row.version) }}
        <span v-if="isFirst" class="font-sans text-accent">{{ t('history.current') }}</span>
      </span>
      <template v-if="read">
        <span class="cell text-right font-mono text-ink-muted">{{ formatNumber(read.revision) }}</span>
        <span class="cell font-mono text-ink-muted">{{ previewText(read.preview) }}</span>
        <span class="cell text-right text-ink-faint">{{ formatBytes(read.size) }}</span>
      </template>
    </template>
    <template v-else-if="row?.kind === 'deleted'">
      <span class="cell text-danger">{{ t('history.deleted') }}</span>
      <span class="cell text-right font-mono text-ink-muted">{{ formatNumber(row.revision) }}</span>
    </template>
    <span v-else-if="row" class="cell col-[1/-1] text-ink-muted">
      {{
        isFirst && row.why === 'start'
          ? t('history.end.never')
          : t(`history.end.${row.why}`, { revision: formatNumber(row.revision) })
      }}
    </span>
  </div>
</template>
