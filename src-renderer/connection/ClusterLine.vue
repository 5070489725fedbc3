<script setup lang="ts">
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { computed } from 'vue';
import { t } from '../i18n/text';
import { useConnection } from './current';
import { hopsOf } from './route-addresses';

/** Names the cluster that a dialog acts on, in its colour. It is the first line of every dialog that destroys something. */
const { connection } = defineProps<{ connection: ConnectionRef }>();
const all = useConnection();
const shown = computed(() => all.find(connection));
const remote = computed(() => (shown.value?.kind === 'remote' ? shown.value.remote : null));
/** Behind a route, an endpoint such as 127.0.0.1 says nothing about the cluster. */
const place = computed(() => {
  const hop = remote.value && hopsOf(remote.value.route).at(-1);
  return hop ? t('guards.through', { hop }) : remote.value?.endpoints[0];
});
</script>

<template>
  <p
    class="flex min-w-0 shrink-0 items-baseline gap-2 rounded-md border border-l-4 border-line px-2 py-1"
    :style="
      shown && {
        borderLeftColor: shown.colour,
        background: `color-mix(in srgb, ${shown.colour} 12%, transparent)`,
      }
    "
  >
    <span class="shrink-0 text-ink-muted">{{ t('guards.cluster') }}</span>
    <strong class="min-w-0 font-semibold wrap-anywhere">{{ shown?.name ?? t('jobs.place.deleted') }}</strong>
    <span v-if="remote?.namespace" class="min-w-0 wrap-anywhere">
      <span class="text-ink-muted">{{ t('guards.namespace') }}</span>
      <span class="ml-2 font-mono">{{ remote.namespace }}</span>
    </span>
    <span v-if="place" class="ml-auto max-w-1/2 truncate font-mono text-xs text-ink-muted">
      {{ place }}
    </span>
  </p>
</template>
