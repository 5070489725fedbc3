<script setup lang="ts">
import { KeyRound, SearchX } from '@lucide/vue';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { TreeRow } from '@shared/contract/keys';
import { computed, onScopeDispose, useTemplateRef, watch } from 'vue';
import { useConnection } from '../../../connection/current';
import { useReadDelay } from '../../../members/lost-quorum';
import { useMembers } from '../../../members/members';
import { useLastingFailure } from '../../../members/lasting-failure';
import { useStoppedCluster } from '../../../members/stopped';
import StoppedCluster from '../../../members/StoppedCluster.vue';
import { t } from '../../../i18n/text';
import { useLiveOf } from '../../../rpc/live';
import { showToast } from '../../../ui/overlays/toast';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiEmpty from '../../../ui/UiEmpty.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import { announceFailure } from '../../../words/announce';
import { formatNumber } from '../../../words/format';
import { engine } from '../../../rpc/engine';
import { useKeyActions } from '../actions/key-actions';
import KeyTree from './KeyTree.vue';
import { useTree } from './tree';
import SampleKeys from '../sample/SampleKeys.vue';
import { keyspacesRefusal, useSampleKeys } from '../sample/sample-keys';
import UnsavedEdits from '../unsaved/UnsavedEdits.vue';
import TreeFooter from './TreeFooter.vue';
import TreeToolbar from './TreeToolbar.vue';
import { ALL_KEYS } from '../view/subject';
import type { KeysView } from '../view/view';

/** All keys of the connection: the tree with its toolbar and its status. The slot stands below the tree. */
const { connection, view, createRefusal } = defineProps<{
  connection: ConnectionRef;
  view: KeysView;
  /** Why a key cannot be created now; null when it can. */
  createRefusal: string | null;
}>();
const emit = defineEmits<{
  open: [row: TreeRow];
  edit: [row: TreeRow];
  remove: [row: TreeRow];
  create: [];
}>();
const tree = useTree();
const all = useConnection();
const { ofAll } = useKeyActions();
const {
  state: status,
  stale,
  error,
} = useLiveOf(
  () => connection,
  (to, signal) => engine.keys.status({ connection: to }, { signal }),
);
const toolbar = useTemplateRef<{ readonly focus: () => void }>('toolbar');
const rows = useTemplateRef<{
  readonly focus: () => void;
  readonly reveal: (path: Uint8Array) => Promise<boolean>;
}>('rows');

const sample = useSampleKeys(connection);
const readDelay = useReadDelay();
const broken = computed(() => {
  const phase = status.value?.phase;
  if (phase?.kind === 'failed') return phase.failure;
  const isUnread = phase?.kind === 'loading' && phase.total === null && phase.loaded === 0;
  return error.value ?? tree.error.value ?? (isUnread ? readDelay.value : null);
});
const stopped = useStoppedCluster();
const interruption = useLastingFailure(() => {
  const phase = status.value?.phase;
  return phase?.kind === 'resuming' && !stale.value ? phase.failure : null;
});
const members = useMembers();
/** No member answers, and the watch has not noticed that yet. */
const isSilent = computed(() => {
  const outage = members.state?.health.outage;
  return status.value?.phase.kind === 'live' && (outage === 'unreachable' || outage === 'unusable');
});
const searching = computed(() => {
  const now = tree.summary.value;
  return now !== null && now.searched < now.of ? now : null;
});
const empty = computed<'noKeys' | 'noMatch' | null>(() => {
  // Before a revision was read nothing is known, so nothing is empty.
  const revision = status.value?.revision ?? null;
  if (tree.version.value === 0 || tree.length.value > 0 || !status.value || revision === null) return null;
  if (tree.filtered.value) return 'noMatch';
  // The first of several ranges may be empty.
  const { keys, phase } = status.value;
  return keys === 0 && phase.kind !== 'loading' && !broken.value ? 'noKeys' : null;
});

async function reload(): Promise<void> {
  try {
    await engine.keys.reload({ connection });
  } catch (failure) {
    announceFailure(failure);
  }
}
async function expandAll(path: Uint8Array | null): Promise<void> {
  const left = await tree.expandAll(path);
  if (left === 0) return;
  const title = t('keys.toolbar.left', { n: formatNumber(left) }, left);
  showToast({ tone: 'info', title, text: t('keys.toolbar.leftHint') });
}

function collapseAll(): void {
  // Otherwise the tree would reopen the folders above the focused row.
  const { cursor } = view;
  cursor.value = null;
  void tree.collapseAll(null);
}

/** How long a newly written key may take to appear in the tree. Milliseconds. */
const APPEARS_WITHIN_MS = 3000;
const RETRY_MS = 60;
let awaited: ReturnType<typeof setTimeout> | undefined;
onScopeDispose(() => clearTimeout(awaited));

/** Shows a path in the tree as soon as the tree contains it. */
function reveal(path: Uint8Array, until = performance.now() + APPEARS_WITHIN_MS): void {
  clearTimeout(awaited);
  const retry = () => {
    if (performance.now() < until) awaited = setTimeout(() => reveal(path, until), RETRY_MS);
  };
  if (rows.value) void rows.value.reveal(path).then((shown) => shown || retry());
  else retry();
}
const canSample = computed(() => createRefusal === null && !sample.isThere.value);
let openedSample: Uint8Array | null = null;
async function putSample(): Promise<void> {
  if (!canSample.value) return;
  const key = await sample.put();
  if (!key) return;
  reveal(key);
  if (view.selection.value !== null) return;
  openedSample = key;
  view.select({ kind: 'key', path: key });
}
// It would stay open as a deleted key.
watch(sample.isThere, (isThere) => {
  if (!isThere && openedSample) view.tabs.close({ kind: 'key', path: openedSample });
});
function revealOpen(): void {
  const selection = view.selection.value;
  if (selection) reveal(selection.path, performance.now());
}
function focus(): void {
  rows.value?.focus();
}
defineExpose({
  focus,
  focusSearch: () => toolbar.value?.focus(),
  reveal,
  revealOpen,
  expandAll,
  reload,
  putSample,
  putKeyspaces: sample.putKeyspaces,
  tree: tree.name,
  error: computed(() => (stopped.value ? null : (broken.value ?? interruption.value))),
});
</script>

<template>
  <section class="flex h-full min-h-0 flex-col" :aria-label="t('keys.panes.tree')">
    <TreeToolbar
      ref="toolbar"
      :view="view"
      :summary="tree.summary.value"
      :filtered="tree.filtered.value"
      :can-reveal="view.selection.value !== null"
      :create-refusal="createRefusal"
      :can-sample="canSample"
      :keyspaces-refusal="createRefusal ?? keyspacesRefusal(connection)"
      :of-all="ofAll.menu(ALL_KEYS)"
      @sample="putSample"
      @keyspaces="sample.putKeyspaces"
      @create="emit('create')"
      @reveal="revealOpen"
      @reload="reload"
      @expand-all="expandAll(null)"
      @collapse-all="collapseAll"
      @enter="focus"
    />
    <div v-if="stopped" class="shrink-0 p-2"><StoppedCluster :cluster="stopped" /></div>
    <div v-else-if="broken" class="shrink-0 p-2">
      <UiFailure :error="broken">
        <template #actions>
          <UiButton size="sm" @click="reload">{{ t('keys.status.retry') }}</UiButton>
        </template>
      </UiFailure>
    </div>
    <div v-else-if="interruption" class="max-h-1/2 shrink-0 overflow-y-auto p-2">
      <UiFailure tone="warn" :error="interruption" />
    </div>
    <div class="min-h-0 flex-1">
      <UiEmpty
        v-if="empty === 'noKeys'"
        :icon="KeyRound"
        :title="t('keys.empty.noKeys')"
        :text="t('keys.empty.noKeysText')"
      >
        <template v-if="!stopped" #actions>
          <UiButton variant="primary" :refusal="createRefusal" @click="emit('create')">{{
            t('keys.empty.first')
          }}</UiButton>
          <UiButton :refusal="createRefusal" :busy="sample.busy.value" @click="putSample">{{
            t('keys.empty.sample')
          }}</UiButton>
          <UiButton :refusal="createRefusal" @click="ofAll.run('import', ALL_KEYS)">{{
            t('keys.empty.import')
          }}</UiButton>
        </template>
      </UiEmpty>
      <UiEmpty
        v-else-if="empty === 'noMatch'"
        :icon="SearchX"
        :title="t('keys.empty.noMatch')"
        :text="
          searching
            ? t('keys.empty.noMatchLoading', {
                searched: formatNumber(searching.searched),
                of: formatNumber(searching.of),
              })
            : t('keys.empty.noMatchText', { n: formatNumber(tree.summary.value?.of ?? 0) })
        "
      >
        <template #actions>
          <UiButton @click="view.search('')">{{ t('keys.empty.clear') }}</UiButton>
        </template>
      </UiEmpty>
      <KeyTree
        v-else
        ref="rows"
        :tree="tree"
        :view="view"
        @expand-all="expandAll"
        @open="(row) => emit('open', row)"
        @edit="(row) => emit('edit', row)"
        @remove="(row) => emit('remove', row)"
        @create="emit('create')"
      />
    </div>
    <slot />
    <SampleKeys v-if="empty !== 'noKeys'" :sample="sample" />
    <UnsavedEdits />
    <TreeFooter
      v-if="status"
      :status="status"
      :stale="stale"
      :stopped="stopped !== null || isSilent"
      :held="readDelay !== null"
      :past="connection.at !== undefined || all.snapshot !== null"
    />
    <footer v-else class="shrink-0 border-t border-line px-3 py-1 text-xs text-ink-faint" role="status">
      {{ t('keys.status.loading') }}
    </footer>
  </section>
</template>
