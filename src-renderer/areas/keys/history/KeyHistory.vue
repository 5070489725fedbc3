<script setup lang="ts">
import { toText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { HistoryRow } from '@shared/contract/history';
import { computed, ref, shallowRef, watch, watchEffect } from 'vue';
import { storeWarning } from '../../../connection/store-kind';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import UiVirtualList from '../../../ui/list/UiVirtualList.vue';
import { useLookback } from './lookback';
import LookbackStatus from './LookbackStatus.vue';
import VersionDiff from './VersionDiff.vue';
import VersionLine from './VersionLine.vue';
import { useVersions } from './versions';

/** All versions and deletions of a key, live, and below them the chosen one. `connection` is not pinned. Remounted for each key. */
const { connection, path } = defineProps<{ connection: ConnectionRef; path: Uint8Array }>();
const query = { connection, key: path };
const { list, state, depth, error, isSearching, retry } = useLookback<typeof query, HistoryRow>(
  engine.history.key,
  query,
);
const { length } = list;
const versions = useVersions(connection, path);
const readOf = (row: HistoryRow | undefined) => (row?.kind === 'version' ? versions.of(row) : undefined);

const idOf = (row: HistoryRow | null | undefined) =>
  row?.kind === 'version' ? `${row.created} ${row.version}` : `${row?.kind} ${row?.revision}`;
/** The first row, which stays known while it is out of view. */
const latest = shallowRef<HistoryRow | null>(null);
watch(list.version, async () => {
  latest.value = list.peek(0) ?? (await list.read(0, 1).catch(() => []))[0] ?? null;
});

const active = ref<number | null>(null);
const chosen = shallowRef<HistoryRow | null>(null);
/** The row that the user chose, until it is loaded. */
const pending = ref<number | null>(0);
function choose(index: number | null): void {
  active.value = pending.value = index;
}
watchEffect(() => {
  const row = pending.value === null ? undefined : list.peek(pending.value);
  if (row) [chosen.value, active.value, pending.value] = [row, pending.value, null];
});
// New versions come in at the top, and the chosen one stays chosen. A search adds rows further down.
watch(length, (now, before) => {
  if (active.value === null || pending.value !== null || now <= before) return;
  if (idOf(list.peek(active.value)) !== idOf(chosen.value)) active.value += now - before;
});
// After a compaction, or in another history, the rows are others.
watch(
  () => state.value?.span && `${state.value.span.oldest} ${state.value.span.epoch}`,
  (now, before) => {
    if (!now || before === undefined) return;
    versions.forget();
    choose(0);
  },
);
function tryAgain(): void {
  versions.forget();
  retry();
}
const isKubernetes = computed(() => storeWarning(connection) === 'kubernetes');
</script>

<template>
  <div class="flex h-full min-h-0 flex-col gap-1.5 pt-1 [--columns:110px_100px_minmax(0,1fr)_72px]">
    <div class="flex min-h-24 flex-[2] flex-col">
      <div class="list-row h-[22px] shrink-0 border-b border-line text-xs text-ink-faint" aria-hidden="true">
        <span class="cell">{{ t('history.column.version') }}</span>
        <span class="cell text-right">{{ t('history.column.revision') }}</span>
        <span class="cell">{{ t('history.column.value') }}</span>
        <span class="cell text-right">{{ t('history.column.size') }}</span>
      </div>
      <div class="min-h-0 flex-1">
        <UiVirtualList
          :active="active"
          :length="length"
          :label="t('history.list', { key: toText(path) })"
          :aria-busy="isSearching"
          @update:active="choose"
        >
          <template #row="{ index }">
            <VersionLine :row="list.row(index)" :read="readOf(list.peek(index))" :is-first="index === 0" />
          </template>
        </UiVirtualList>
      </div>
    </div>
    <LookbackStatus
      v-model:depth="depth"
      :state="state"
      :error="error ?? versions.error.value"
      @retry="tryAgain"
    >
      <p v-if="isKubernetes">{{ t('history.kubernetes') }}</p>
    </LookbackStatus>
    <div class="min-h-0 flex-[3] border-t border-line pt-2">
      <VersionDiff
        v-if="chosen && chosen.kind !== 'end'"
        :connection="connection"
        :path="path"
        :row="chosen"
        :is-current="chosen.kind === 'version' && idOf(chosen) === idOf(latest)"
        :exists="latest?.kind === 'version'"
        :revision-of="versions.revisionOf"
      />
    </div>
  </div>
</template>
