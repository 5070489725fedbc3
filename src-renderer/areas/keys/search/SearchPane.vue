<script setup lang="ts">
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { computed, useTemplateRef, watch } from 'vue';
import { repeats } from '../../../i18n/failure-text';
import { t } from '../../../i18n/text';
import { useJobs } from '../../../jobs/jobs';
import { engine } from '../../../rpc/engine';
import { useLiveOf } from '../../../rpc/live';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import UiProgress from '../../../ui/UiProgress.vue';
import { announceFailure } from '../../../words/announce';
import type { KeysView } from '../view/view';
import { openExport } from '../files/dialogs';
import { formOf, useSearches } from './queries/search';
import HitList from './HitList.vue';
import SearchFields from './SearchFields.vue';
import { summaryOf } from './words';

/** The search over keys, values and metadata: its form, how far it is, and its hits. */
const {
  connection,
  view,
  treeError = null,
} = defineProps<{
  connection: ConnectionRef;
  view: KeysView;
  /** The failure that the tree shows, which this pane does not repeat. */
  treeError?: unknown;
}>();
const emit = defineEmits<{ open: [key: Uint8Array]; reveal: [key: Uint8Array]; closed: [] }>();
const search = useSearches().of(connection);
const jobs = useJobs();
const fields = useTemplateRef<{ readonly focus: () => void }>('fields');
const hits = useTemplateRef<{ readonly focus: () => void }>('hits');

const { state, error } = useLiveOf(
  () => search.state.id,
  (id, signal) => engine.keys.search.state({ search: id }, { signal }),
);
const isRunning = computed(() => state.value?.phase === 'listing' || state.value?.phase === 'searching');
const trouble = computed(() => search.state.error ?? error.value ?? state.value?.failure);

// After a reload, only the engine knows what was searched for.
watch(state, (now) => {
  if (now && search.state.isRestored) Object.assign(search.form, formOf(now.query));
  search.state.isRestored = false;
});
// A failure shown here needs no badge in the status bar.
watch(
  () => jobs.unseen.find(({ id }) => id === state.value?.job),
  (job) => job && jobs.look([job.id]),
);
watch(
  () => search.state.wantsFocus && fields.value,
  (wanted) => {
    if (!wanted) return;
    search.state.wantsFocus = false;
    wanted.focus();
  },
  { flush: 'post' },
);

function stop(): void {
  const { id } = search.state;
  if (id !== null && isRunning.value) engine.keys.search.stop({ search: id }).catch(announceFailure);
  fields.value?.focus();
}
function exportHits(): void {
  const { id } = search.state;
  if (id === null) return;
  openExport({
    kind: 'connection',
    connection,
    prefix: new Uint8Array(0),
    selection: { kind: 'search', search: id },
  });
}
function close(): void {
  stop();
  search.close();
  emit('closed');
}
</script>

<template>
  <section class="flex min-h-0 flex-col overflow-y-auto" :aria-label="t('search.title')">
    <SearchFields ref="fields" :connection="connection" @close="close" @results="hits?.focus()" />
    <UiFailure v-if="trouble && !repeats(trouble, treeError)" class="mx-2 mb-2 shrink-0" :error="trouble" />
    <div class="flex min-h-7 shrink-0 items-center gap-3 border-t border-line px-3 py-0.5">
      <p
        class="min-w-0 flex-1 text-xs"
        :class="state?.doubt ? 'text-warn' : 'text-ink-muted'"
        role="status"
        :aria-busy="isRunning"
      >
        {{ state ? summaryOf(state) : t('search.intro') }}
      </p>
      <template v-if="state && isRunning">
        <div class="w-28 shrink-0">
          <UiProgress
            :value="state.of > 0 ? Math.min(1, state.searched / state.of) : null"
            :max="1"
            :label="t('search.goTo.busy')"
          />
        </div>
        <UiButton size="sm" @click="stop">{{ t('search.stop') }}</UiButton>
      </template>
      <UiButton v-else-if="state && state.hits > 0" size="sm" variant="ghost" @click="exportHits">
        {{ t('selection.exportHits') }}
      </UiButton>
    </div>
    <div
      v-if="search.state.id !== null && state && state.hits > 0"
      class="relative min-h-28 flex-1 border-t border-line"
    >
      <HitList
        ref="hits"
        :key="search.state.id"
        :view="view"
        class="absolute inset-0"
        :search="search.state.id"
        :state="state"
        @open="(key) => emit('open', key)"
        @reveal="(key) => emit('reveal', key)"
        @type="fields?.focus()"
      />
    </div>
    <p v-else-if="state?.phase === 'done'" class="m-auto p-3 text-ink-muted">
      {{ t(state.query.target === 'keys' ? 'search.noKey' : 'search.none') }}
    </p>
  </section>
</template>
