<script setup lang="ts">
import { Folder, Pin } from '@lucide/vue';
import { toText } from '@shared/bytes';
import { type ConnectionRef, presentOf } from '@shared/contract/base/connection-ref';
import { computed, shallowRef, watchEffect } from 'vue';
import { type Command, registerCommands } from '../../../actions/commands';
import { useActions } from '../../../actions/use-actions';
import { t } from '../../../i18n/text';
import UiIconButton from '../../../ui/buttons/UiIconButton.vue';
import UiConfirm from '../../../ui/overlays/UiConfirm.vue';
import UiMenu from '../../../ui/overlays/UiMenu.vue';
import UiClosableTabs from '../../../ui/UiClosableTabs.vue';
import { withMarks } from '../../../values/key-text';
import KeyText from '../../../values/KeyText.vue';
import { shortenedToEnd } from '../../../words/format';
import { useKeys } from '../view/store';
import type { Tab } from '../view/tabs';
import type { KeysView } from '../view/view';
import { tabNames } from './tab-names';

/** The open keys and folders. A tab with an unsaved edit is kept, and asks before it closes. */
const { connection, view, panel } = defineProps<{
  connection: ConnectionRef;
  view: KeysView;
  /** The id of the panel. */
  panel: string;
}>();
const emit = defineEmits<{ switched: []; emptied: [] }>();
const keys = useKeys();
const { tabs } = view;

const pathOf = ({ path }: Tab) => withMarks(shortenedToEnd(toText(path)));
const isEdited = ({ kind, path }: Tab) =>
  kind === 'key' && keys.draftOf(presentOf(connection), path) !== null;
const named = computed(() => {
  const paths = tabs.all.value.map(({ path }) => path);
  const names = tabNames(paths, view.delimiters.value);
  return tabs.all.value.map((tab, at) => ({ ...tab, name: names[at] ?? '' }));
});
watchEffect(() => {
  for (const tab of tabs.all.value) if (!tab.isKept && isEdited(tab)) tabs.keep(tab);
});

function select(tab: Tab | undefined): void {
  if (!tab) return;
  view.select(tab);
  emit('switched');
}
function step(by: 1 | -1): void {
  const all = tabs.all.value;
  select(all.at((all.findIndex((tab) => tab === tabs.current.value) + by) % all.length));
}

const closing = shallowRef<Tab | null>(null);
function closeAll(closed: readonly Tab[]): void {
  const shown = tabs.current.value;
  for (const tab of closed) tabs.close(tab);
  if (tabs.all.value.length === 0) emit('emptied');
  else if (tabs.current.value !== shown) emit('switched');
}
function close(tab: Tab): void {
  if (isEdited(tab)) closing.value = tab;
  else closeAll([tab]);
}
function discard(tab: Tab): void {
  keys.discardDraft(presentOf(connection), tab.path);
  closeAll([tab]);
}
const savedBesides = (spared: Tab | null) => tabs.all.value.filter((tab) => tab !== spared && !isEdited(tab));

const titled = (name: 'keep' | 'close' | 'closeOthers' | 'closeSaved') => {
  const title = () => t(`keys.tabs.${name}`);
  return { id: name, section: 'tabs', title, command: title };
};
const actions = useActions<Tab>('keys.tabs', [
  { ...titled('keep'), applies: ({ isKept }) => !isKept, run: (tab) => tabs.keep(tab) },
  { ...titled('close'), shortcut: 'Mod+Alt+W', run: close },
  {
    ...titled('closeOthers'),
    applies: (tab) => savedBesides(tab).length > 0,
    run: (tab) => closeAll(savedBesides(tab)),
  },
  { ...titled('closeSaved'), run: () => closeAll(savedBesides(null)) },
]);
registerCommands((): Command[] => {
  const group = t('keys.command.group');
  const moving = { group, enabled: () => tabs.all.value.length > 1 };
  return [
    ...actions.commands(group, tabs.current.value),
    {
      ...moving,
      id: 'keys.tabs.next',
      title: t('keys.tabs.next'),
      shortcut: 'Alt+PageDown',
      run: () => step(1),
    },
    {
      ...moving,
      id: 'keys.tabs.previous',
      title: t('keys.tabs.previous'),
      shortcut: 'Alt+PageUp',
      run: () => step(-1),
    },
  ];
});

const attributes = (tab: Tab) => ({
  'aria-label': t(isEdited(tab) ? 'keys.tree.keyUnsaved' : 'keys.tree.key', { path: pathOf(tab) }),
  'data-hint': pathOf(tab),
  onDblclick: () => tabs.keep(tab),
});
</script>

<template>
  <UiClosableTabs
    v-if="named.length > 0"
    :tabs="named"
    :current="tabs.current.value?.id ?? null"
    :panel="panel"
    :label="t('keys.tabs.label')"
    :close-label="(tab) => t('keys.tabs.closeOf', { path: pathOf(tab) })"
    :attributes="attributes"
    @select="select"
    @close="close"
  >
    <template #tab="{ tab }">
      <Folder v-if="tab.kind === 'folder'" class="size-3.5 shrink-0" aria-hidden="true" />
      <KeyText
        class="overflow-hidden pr-0.5 font-mono text-xs text-ellipsis"
        :class="{ italic: !tab.isKept }"
        :text="shortenedToEnd(tab.name)"
        one-line
      />
      <span v-if="isEdited(tab)" class="size-1.5 shrink-0 rounded-full bg-warn"></span>
    </template>
    <template #beside="{ tab }">
      <UiIconButton
        v-if="!tab.isKept"
        :icon="Pin"
        size="sm"
        tabindex="-1"
        :label="t('keys.tabs.keep')"
        @click="tabs.keep(tab)"
      />
    </template>
    <div v-if="tabs.current.value" class="mb-1 ml-auto pl-1">
      <UiMenu size="sm" align="end" :label="t('keys.tabs.menu')" :items="actions.menu(tabs.current.value)" />
    </div>
  </UiClosableTabs>
  <UiConfirm
    v-if="closing"
    :open="true"
    :title="t('keys.tabs.discardTitle')"
    :text="t('keys.tabs.discardText', { path: pathOf(closing) })"
    :submit="t('keys.tabs.discard')"
    @confirm="discard(closing)"
    @update:open="closing = null"
  />
</template>
