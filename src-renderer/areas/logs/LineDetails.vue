<script setup lang="ts">
import { Copy, X } from '@lucide/vue';
import type { LogRow } from '@shared/contract/logs';
import { computed } from 'vue';
import { t } from '../../i18n/text';
import { formatClockMs } from '../../words/format';
import { copyAnnounced } from '../../words/announce';
import UiIconButton from '../../ui/buttons/UiIconButton.vue';
import { levelClass } from './level';
import { asJson, prettyValue } from './line';

/** One log line in full, to read and to copy. */
const { row } = defineProps<{ row: LogRow }>();
const emit = defineEmits<{ close: [] }>();

const fields = computed(() => row.fields.map(({ name, value }) => ({ name, value: prettyValue(value) })));
/** To the microsecond, as etcd wrote it. */
const utc = computed(() => row.at?.replace('T', ' ').replace('Z', '') ?? null);

const copy = () => copyAnnounced(asJson(row), t('logs.details.copied'));
</script>

<template>
  <section
    class="flex min-h-0 flex-col border-l border-line bg-surface"
    :aria-label="t('logs.details.label', { node: row.node })"
  >
    <header class="flex items-center gap-1 border-b border-line py-1 pr-1.5 pl-3">
      <h2 class="min-w-0 flex-1 truncate text-sm font-medium">
        {{ t('logs.details.label', { node: row.node }) }}
      </h2>
      <UiIconButton
        :icon="Copy"
        size="sm"
        :label="t('logs.details.copy')"
        @click="copy"
        @keydown.esc="emit('close')"
      />
      <UiIconButton
        :icon="X"
        size="sm"
        :label="t('logs.details.close')"
        @click="emit('close')"
        @keydown.esc="emit('close')"
      />
    </header>
    <div class="min-h-0 flex-1 overflow-auto px-3 py-2 text-sm select-text">
      <p class="mb-2 font-medium break-words whitespace-pre-wrap" translate="no">{{ row.message }}</p>
      <dl class="grid grid-cols-[max-content_minmax(0,1fr)] gap-x-4 gap-y-1">
        <dt class="text-ink-muted">{{ t('logs.details.time') }}</dt>
        <dd v-if="utc !== null">
          {{ formatClockMs(row.at) }}
          <span class="ml-2 font-mono text-xs text-ink-faint">{{ t('logs.details.utc', { at: utc }) }}</span>
        </dd>
        <dd v-else class="text-ink-faint">{{ t('logs.details.noTime') }}</dd>
        <dt class="text-ink-muted">{{ t('logs.details.level') }}</dt>
        <dd :class="levelClass[row.level]">{{ t(`logs.levelWord.${row.level}`) }}</dd>
        <template v-if="row.caller !== null">
          <dt class="text-ink-muted">{{ t('logs.details.caller') }}</dt>
          <dd class="font-mono text-xs break-all">{{ row.caller }}</dd>
        </template>
        <template v-for="(field, index) in fields" :key="index">
          <dt class="max-w-[200px] truncate font-mono text-xs text-ink-muted" :title="field.name">
            {{ field.name }}
          </dt>
          <dd class="font-mono text-xs break-words whitespace-pre-wrap">{{ field.value }}</dd>
        </template>
      </dl>
    </div>
  </section>
</template>
