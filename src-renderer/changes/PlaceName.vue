<script setup lang="ts">
import { FileText } from '@lucide/vue';
import { toText } from '@shared/bytes';
import { connectionName } from '../connection/connection-name';
import { useConnection } from '../connection/current';
import { t } from '../i18n/text';
import UiColourMark from '../ui/UiColourMark.vue';
import KeyText from '../values/KeyText.vue';
import { formatNumber } from '../words/format';
import type { Place } from './places';

/** One side of a change: its connection with its colour, or its file; then the prefix and the revision. */
defineProps<{ place: Place }>();
const all = useConnection();
</script>

<template>
  <span class="flex h-7 min-w-0 items-center gap-2 rounded-md border border-line bg-surface px-2">
    <FileText v-if="place.kind === 'file'" class="size-3.5 shrink-0 text-ink-faint" aria-hidden="true" />
    <UiColourMark v-else :colour="all.find(place.connection)?.colour ?? null" />
    <span class="max-w-60 shrink-0 truncate font-medium">
      {{ place.kind === 'file' ? place.file.name : connectionName(place.connection) }}
    </span>
    <KeyText
      v-if="place.prefix.length > 0"
      class="truncate font-mono text-xs text-ink-muted"
      :title="toText(place.prefix)"
      :text="toText(place.prefix)"
      one-line
    />
    <span v-if="place.kind === 'connection' && place.revision" class="shrink-0 text-xs text-ink-muted">
      {{ t('changes.review.atRevision', { revision: formatNumber(place.revision) }) }}
    </span>
  </span>
</template>
