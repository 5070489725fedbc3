<script setup lang="ts">
import { KeyRound } from '@lucide/vue';
import { toText } from '@shared/bytes';
import type { TreeRow } from '@shared/contract/keys';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { computed, nextTick, useId, useTemplateRef, watch } from 'vue';
import { t, type TextsIn } from '../../i18n/text';
import { registerCommands } from '../../actions/commands';
import UiEmpty from '../../ui/UiEmpty.vue';
import UiResizeHandle from '../../ui/UiResizeHandle.vue';
import ImportDrop from './files/ImportDrop.vue';
import FolderPane from './folder/FolderPane.vue';
import FolderTable from './folder/FolderTable.vue';
import KeyDialogs from './KeyDialogs.vue';
import KeyPane from './pane/KeyPane.vue';
import { providePreviews } from './preview/previews';
import { keyspacesRefusal } from './sample/sample-keys';
import StoreNotice from './StoreNotice.vue';
import BookmarkList from './search/BookmarkList.vue';
import GoToKey from './search/GoToKey.vue';
import SearchPane from './search/SearchPane.vue';
import { kindOfKey } from './view/paths';
import { useSearches } from './search/queries/search';
import { provideSelection } from './selection/selection';
import SelectionBar from './selection/SelectionBar.vue';
import KeyTabs from './tabs/KeyTabs.vue';
import KeyTreePanel from './tree/KeyTreePanel.vue';
import { providePermissions } from './tree/permission-marks';
import { useKeyActions } from './actions/key-actions';
import { DEFAULT_WIDTH, useTreeWidth } from './tree/tree-width';
import { ALL_KEYS, type KeySubject } from './view/subject';
import type { Selection } from './view/tabs';
import type { KeysView } from './view/view';

/** The tree of keys, and beside it the open keys and folders. Remounted for each connection. */
const { connection, view } = defineProps<{ connection: ConnectionRef; view: KeysView }>();
const actions = useKeyActions();
providePreviews(connection);
providePermissions(connection, () => view.delimiters.value);
const search = useSearches().of(connection).state;
const { width, min, max } = useTreeWidth();
const panel = useTemplateRef<{
  readonly focus: () => void;
  readonly focusSearch: () => void;
  readonly reveal: (path: Uint8Array) => void;
  readonly revealOpen: () => void;
  readonly expandAll: (path: Uint8Array | null) => Promise<void>;
  readonly reload: () => Promise<void>;
  readonly putSample: () => Promise<void>;
  readonly putKeyspaces: () => Promise<void>;
  readonly tree: string | null;
  readonly error: unknown;
}>('panel');
const pane = useTemplateRef<{ readonly focus: () => void }>('pane');
const selection = computed(() => view.selection.value);
const tabPanel = useId();
const picked = provideSelection(connection, view, () => panel.value?.tree ?? null);

function clearPicks(): void {
  const { picks, isPicking } = view;
  isPicking.value = false;
  picks.value = null;
  panel.value?.focus();
}
function show(next: Selection): void {
  view.select(next);
}
function openRow(row: TreeRow): void {
  show({ kind: row.kind === 'folder' ? 'folder' : 'key', path: row.path });
}
async function edit(row: TreeRow): Promise<void> {
  openRow(row);
  await nextTick();
  if (selection.value?.path === row.path) pane.value?.focus();
}
function askCreate(): void {
  const path = view.cursor.value ?? selection.value?.path ?? new Uint8Array(0);
  actions.run('new', { kind: 'key', path, exists: false });
}
function askRemove({ kind, path }: Pick<TreeRow, 'kind' | 'path'>): void {
  actions.run(kind === 'folder' ? 'removeFolder' : 'remove', { kind, path, exists: true });
}
function onCreated(path: Uint8Array): void {
  show({ kind: 'key', path });
  panel.value?.reveal(path);
}
/** Ends the tree's filter, which might hide the path. */
function reveal(path: Uint8Array): void {
  view.search('');
  void nextTick(() => panel.value?.reveal(path));
}
watch(view.revealed, (path) => path && panel.value?.reveal(path));
/** What the user asks for by name keeps its tab. */
function goTo(next: Selection): void {
  show(next);
  view.tabs.keep(next);
  reveal(next.path);
}
/** Closes what was deleted. */
function onRemoved(path: Uint8Array): void {
  for (const kind of ['key', 'folder'] as const) view.tabs.close({ kind, path });
  void nextTick(() => panel.value?.focus());
}

function subjectOf({ kind, path }: Selection): KeySubject {
  return { kind: kind === 'key' ? kindOfKey(path, view.delimiters.value) : kind, path, exists: true };
}

/** Why a key cannot be created now; null when it can. */
const newRefusal = () =>
  actions.disabledReason('new', { kind: 'key', path: new Uint8Array(0), exists: false });

registerCommands(() => {
  const group = t('keys.command.group');
  const isOpen = () => selection.value !== null;
  const open = selection.value && subjectOf(selection.value);
  const onOpen = actions.commands(group, open).filter(({ id }) => id !== 'keys.new');
  const title = (name: TextsIn<'keys.command'>) => t(`keys.command.${name}`);
  return [
    {
      id: 'keys.new',
      group,
      title: title('newKey'),
      shortcut: 'Mod+I',
      disabledReason: newRefusal,
      run: askCreate,
    },
    {
      id: 'keys.search',
      group,
      title: title('search'),
      shortcut: 'Mod+F',
      run: () => panel.value?.focusSearch(),
    },
    { id: 'keys.tree', group, title: title('tree'), shortcut: 'Mod+E', run: () => panel.value?.focus() },
    {
      id: 'keys.sample',
      group,
      title: t('keys.empty.sample'),
      disabledReason: newRefusal,
      run: () => void panel.value?.putSample(),
    },
    {
      id: 'keys.keyspaces',
      group,
      title: t('contents.samples.put'),
      disabledReason: () => newRefusal() ?? keyspacesRefusal(connection),
      run: () => void panel.value?.putKeyspaces(),
    },
    {
      id: 'keys.schemas',
      group,
      title: t('schemas.open'),
      run: () => void actions.run('schemas', { ...ALL_KEYS, path: open?.path ?? ALL_KEYS.path }),
    },
    { id: 'keys.reload', group, title: title('reload'), run: () => void panel.value?.reload() },
    {
      id: 'keys.reveal',
      group,
      title: title('reveal'),
      enabled: isOpen,
      run: () => panel.value?.revealOpen(),
    },
    // Where both have one name, the action on what is open takes the place of the one on all keys.
    ...actions.ofAll
      .commands(group, ALL_KEYS)
      .map((all) =>
        onOpen.some((each) => each.id === all.id && each.title !== all.title)
          ? { ...all, id: `${all.id}.all` }
          : all,
      ),
    ...onOpen,
  ];
});
</script>

<template>
  <ImportDrop class="flex h-full min-w-0 flex-col">
    <div class="flex min-h-0 flex-1">
      <div id="keys-tree" class="shrink-0 border-r border-line" :style="{ width: `${width}px` }">
        <KeyTreePanel
          ref="panel"
          :connection="connection"
          :view="view"
          :create-refusal="newRefusal()"
          @open="openRow"
          @edit="edit"
          @remove="askRemove"
          @create="askCreate"
        >
          <BookmarkList :connection="connection" @open="goTo" />
        </KeyTreePanel>
      </div>
      <UiResizeHandle
        v-model="width"
        of="width"
        controls="keys-tree"
        :label="t('keys.panes.width')"
        :min="min"
        :max="max"
        @reset="width = DEFAULT_WIDTH"
      />
      <div
        class="grid min-w-0 flex-1 grid-cols-1"
        :class="
          search.isOpen && selection
            ? 'grid-rows-[minmax(min-content,4fr)_minmax(8rem,5fr)] overflow-y-auto'
            : 'grid-rows-1'
        "
      >
        <SearchPane
          v-if="search.isOpen"
          :class="{ 'border-b border-line-strong': selection }"
          :connection="connection"
          :view="view"
          :tree-error="panel?.error"
          @open="(path) => show({ kind: 'key', path })"
          @reveal="reveal"
          @closed="panel?.focus()"
        />
        <div v-show="selection || !search.isOpen" class="flex min-h-0 flex-col">
          <KeyTabs
            :connection="connection"
            :view="view"
            :panel="tabPanel"
            @switched="panel?.revealOpen()"
            @emptied="panel?.focus()"
          />
          <div
            :id="tabPanel"
            class="grid min-h-0 flex-1 grid-cols-1 grid-rows-1"
            :role="selection ? 'tabpanel' : undefined"
          >
            <div v-if="selection?.kind === 'key'" :key="toText(selection.path)" class="flex min-h-0 flex-col">
              <KeyPane
                ref="pane"
                class="flex-1"
                :connection="connection"
                :path="selection.path"
                :tree-error="panel?.error"
                @removed="view.tabs.close(selection)"
              />
              <FolderTable
                v-if="panel?.tree && subjectOf(selection).kind === 'both'"
                :key="panel.tree"
                class="border-t border-line pt-2"
                :connection="connection"
                :view="view"
                :tree="panel.tree"
                :path="selection.path"
                :shown-error="panel.error"
                @open="openRow"
              />
            </div>
            <FolderPane
              v-else-if="selection"
              :key="`folder ${toText(selection.path)}`"
              :connection="connection"
              :view="view"
              :tree="panel?.tree ?? null"
              :path="selection.path"
              :tree-error="panel?.error"
              @open="openRow"
              @expand="panel?.expandAll(selection.path)"
            />
            <UiEmpty v-else :icon="KeyRound" :title="t('keys.panes.none')" :text="t('keys.empty.pane')" />
          </div>
        </div>
        <StoreNotice :connection="connection" @dismissed="panel?.focus()" />
      </div>
    </div>
    <SelectionBar
      v-if="view.picks.value || view.isPicking.value"
      :selection="picked"
      :is-picking="view.isPicking.value"
      @clear="clearPicks"
    />
    <GoToKey :connection="connection" :selection="selection" @open="(path) => goTo({ kind: 'key', path })" />
    <KeyDialogs :connection="connection" :view="view" @created="onCreated" @removed="onRemoved" />
  </ImportDrop>
</template>
