<script setup lang="ts">
import { fromText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { t } from '../../../i18n/text';
import { useAreas } from '../../../navigation/area';
import { engine } from '../../../rpc/engine';
import { useLiveOf } from '../../../rpc/live';

/** Counts down the lease that a bookmarked key has now, or says that the key is gone. `name` is the key as escaped text. */
const { connection, name } = defineProps<{ connection: ConnectionRef; name: string }>();
const LeaseTime = useAreas().find((area) => area.leaseTime)?.leaseTime;
const { state } = useLiveOf(
  () => {
    const key = fromText(name);
    return key.ok ? { connection, key: key.bytes } : null;
  },
  (input, signal) => engine.keys.search.bookmarks.life(input, { signal }),
);
</script>

<template>
  <span v-if="state" class="shrink-0 text-ink-muted">
    <template v-if="state.kind !== 'there'">{{ t(`search.bookmarks.${state.kind}`) }}</template>
    <component :is="LeaseTime" v-else-if="LeaseTime" :lease="state.lease" />
  </span>
</template>
