<script setup lang="ts">
import { Eye, EyeOff, FunnelX } from '@lucide/vue';
import {
  blindSpot,
  type EventRow,
  type WatchInfo,
  type WatchQuery,
  type WatchRow,
} from '@shared/contract/watch';
import { computed, nextTick, ref, shallowRef, useTemplateRef, watch, watchEffect } from 'vue';
import { registerCommands } from '../../actions/commands';
import { t } from '../../i18n/text';
import { engine } from '../../rpc/engine';
import { useList } from '../../rpc/list';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiEmpty from '../../ui/UiEmpty.vue';
import UiFailure from '../../ui/UiFailure.vue';
import ListView from '../../lists/ListView.vue';
import { useLastingFailure } from '../../members/lasting-failure';
import AlertsPane from './alerts/AlertsPane.vue';
import { eventCell, useEventColumns } from './columns';
import { useEventActions } from './event-actions';
import EventDetails from './details/EventDetails.vue';
import EventLine from './EventLine.vue';
import { whyEmpty } from './empty-log';
import FileStrip from './files/FileStrip.vue';
import { useWatchFilter } from './filter/filter';
import SummaryPane from './summary/SummaryPane.vue';
import TransactionList from './TransactionList.vue';
import { rangeName, useWatches } from './watches';
import WatchToolbar from './WatchToolbar.vue';

/** The log of one watch: filtered in the engine, a window on it here, and the details of the chosen change. */
const { info } = defineProps<{ info: WatchInfo }>();
const watches = useWatches();
const filter = useWatchFilter();
const toolbar = useTemplateRef<{ readonly focusSearch: () => void }>('toolbar');
const lines = useTemplateRef<{ readonly focus: () => void }>('lines');
const columns = useEventColumns();

/** A handful of rows. */
const MAX_MARKERS = 8;
/** Px; of the titles, too. */
const ROW_HEIGHT = 22;

const list = useList<WatchQuery, WatchRow>(
  engine.watch.log,
  () => ({ watch: info.id, ...filter.applied, grouped: filter.grouped }),
  () => watches.follows(info.id),
);
const { length, version, stale, error } = list;
const interruption = useLastingFailure(() =>
  info.phase.kind === 'resuming' && !stale.value ? info.phase.failure : null,
);

const active = ref<number | null>(null);
/** Number of the change whose details are open; it stays while the log moves on. */
const selected = ref<number | null>(null);
/** The chosen row, when it stands for several changes. */
const transaction = shallowRef<EventRow | null>(null);
/** A chosen row that is still loading. */
const pending = ref<number | null>(null);
/** The active row moves when older ones are dropped, which must not open it again. */
let chosen: number | null = null;
watchEffect(() => {
  const row = pending.value === null ? undefined : list.row(pending.value);
  if (!row) return;
  if (row.kind === 'event' && row.seq !== chosen) show(row);
  chosen = row.seq;
  pending.value = null;
});
watch([() => info.id, () => watches.pane, () => filter.grouped], close);
// After Clear or with a new filter, the active row's index belongs to another change.
watch([() => filter.applied, () => length.value === 0], () => choose(null));

function show(row: EventRow): void {
  selected.value = row.group?.first ?? row.seq;
  transaction.value = row.group ? row : null;
}

const actions = useEventActions(() => info.id, show);
registerCommands(() => {
  const row = active.value === null ? undefined : list.peek(active.value);
  return actions.commands(t('watch.title'), row?.kind === 'event' ? row : null);
});
const menuOf = (row: WatchRow) => (row.kind === 'event' ? actions.menu(row) : []);

/** A chosen change stays in place: following would scroll it away while the user reads it. */
function choose(index: number | null): void {
  if (index !== null && index < length.value - 1) watches.follow(info.id, false);
  active.value = index;
  pending.value = index;
}

function close(): void {
  chosen = null;
  active.value = null;
  selected.value = null;
  transaction.value = null;
  pending.value = null;
}

/** Closes what stands beside the log, and returns the focus to the log. */
function closeSide(): void {
  if (selected.value === null) watches.pane = null;
  selected.value = null;
  transaction.value = null;
  void nextTick(() => lines.value?.focus());
}

/** Whether the list only contains markers of the watch itself. Checked only while there are few rows. */
const noChange = computed(() => {
  if (length.value > MAX_MARKERS) return false;
  return Array.from({ length: length.value }, (_, index) => list.peek(index)).every(
    (row) => row?.kind === 'marker',
  );
});
const empty = computed(() => {
  if (version.value === 0 || !noChange.value) return null;
  if (filter.narrows) return 'noMatch';
  return whyEmpty(info);
});
const withPrevious = computed(() => info.options.withPrevious);
const blind = computed(() => blindSpot(filter.applied, info.options));
const what = computed(() => rangeName(info.range));
defineExpose({ focusSearch: () => toolbar.value?.focusSearch() });
</script>

<template>
  <div class="flex min-h-0 flex-col">
    <WatchToolbar
      ref="toolbar"
      :watch="info"
      :length="version > 0 ? length : null"
      :stale="stale && version > 0"
      @pause="watches.togglePause(info)"
      @clear="watches.clear(info.id)"
    />
    <p v-if="blind" class="border-b border-line px-3 py-1 text-sm text-warn" role="status">
      {{ t(`watch.blind.${blind}`) }}
    </p>
    <div v-if="error !== null" class="p-3"><UiFailure :error="error" /></div>
    <div v-else-if="interruption" class="p-3"><UiFailure tone="warn" :error="interruption" /></div>
    <div class="flex min-h-0 flex-1">
      <div class="flex min-w-0 flex-1 flex-col">
        <div
          v-if="length > 0"
          class="min-h-0"
          :class="empty ? 'shrink-0' : 'flex-1'"
          :style="empty ? { height: `${(length + 1) * ROW_HEIGHT + 5}px` } : {}"
        >
          <ListView
            ref="lines"
            :key="info.id"
            :follow="watches.follows(info.id)"
            :active="active"
            :list="list"
            :row-height="ROW_HEIGHT"
            :label="t('watch.log', { what })"
            :columns="columns"
            :cell-of="eventCell"
            :copy-row="(row) => row.kind === 'event' && actions.run('copyKey', row)"
            :menu-of="menuOf"
            @update:active="choose"
            @update:follow="(on) => watches.follow(info.id, on)"
            @type="toolbar?.focusSearch()"
            @keydown.esc="close"
          >
            <template #row="{ row, columns: shown }"
              ><EventLine :watch-id="info.id" :row="row" :columns="shown" :with-previous="withPrevious"
            /></template>
          </ListView>
        </div>
        <UiEmpty
          v-if="empty === 'nothing'"
          :icon="Eye"
          :title="t('watch.empty.nothing')"
          :text="t('watch.empty.nothingText')"
        />
        <UiEmpty
          v-else-if="empty === 'paused'"
          :icon="Eye"
          :title="t('watch.empty.paused')"
          :text="t('watch.state.pausedHint')"
        />
        <UiEmpty
          v-else-if="empty === 'notLive'"
          :icon="EyeOff"
          :title="t('watch.empty.notLive')"
          :text="t('watch.empty.notLiveText')"
        />
        <UiEmpty v-else-if="empty === 'cleared'" :icon="Eye" :title="t('watch.empty.cleared')" />
        <UiEmpty
          v-else-if="empty === 'noMatch'"
          :icon="FunnelX"
          :title="t('watch.empty.noMatch')"
          :text="t('watch.empty.noMatchText')"
        >
          <template #actions>
            <UiButton @click="filter.clear()">{{ t('watch.empty.clearFilter') }}</UiButton>
          </template>
        </UiEmpty>
      </div>
      <div
        v-if="selected !== null || watches.pane"
        role="presentation"
        class="flex w-2/5 min-w-80 flex-col"
        @keydown.esc="closeSide"
      >
        <TransactionList
          v-if="transaction"
          :key="transaction.seq"
          :watch="info.id"
          :row="transaction"
          @choose="(seq) => (selected = seq)"
        />
        <EventDetails
          v-if="selected !== null"
          class="flex-1"
          :watch="info.id"
          :seq="selected"
          :with-previous="withPrevious"
          @close="closeSide"
        />
        <SummaryPane v-else-if="watches.pane === 'summary'" class="flex-1" :watch="info" @close="closeSide" />
        <AlertsPane
          v-else
          class="flex-1"
          :watch="info.id"
          :options="info.options"
          @show="(seq) => (selected = seq)"
          @close="closeSide"
        />
      </div>
    </div>
    <FileStrip v-for="file in info.files" :key="file.purpose" :watch="info.id" :file="file" />
  </div>
</template>
