<script setup lang="ts">
import { ChevronDown, Copy, Plus, Search, SquareTerminal, Trash2 } from '@lucide/vue';
import { outdatedOf, type TerminalInfo } from '@shared/contract/terminal';
import { computed, nextTick, onMounted, ref, useTemplateRef, watch } from 'vue';
import { t } from '../../i18n/text';
import { engineInfo } from '../../rpc/engine';
import { registerCommands } from '../../actions/commands';
import { copyAnnounced } from '../../words/announce';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiConfirm from '../../ui/overlays/UiConfirm.vue';
import UiEmpty from '../../ui/UiEmpty.vue';
import UiIconButton from '../../ui/buttons/UiIconButton.vue';
import UiMenu from '../../ui/overlays/UiMenu.vue';
import UiTabs from '../../ui/UiTabs.vue';
import { formatNumber } from '../../words/format';
import { isSameConnection } from '../../connection/choice';
import { useConnection } from '../../connection/current';
import { useDock } from '../../navigation/dock';
import FollowLink from './FollowLink.vue';
import PasteLines from './PasteLines.vue';
import { useNewMenu } from './new-menu';
import { useTerminals } from './open-terminals';
import TerminalEnd from './TerminalEnd.vue';
import TerminalNotes from './TerminalNotes.vue';
import TerminalScreen from './TerminalScreen.vue';
import TerminalSearch from './TerminalSearch.vue';

/** The terminals, a tab each: shells in which etcdctl asks what the window is connected to. */
const connection = useConnection();
const terminals = useTerminals();
const dock = useDock();
const newMenu = useNewMenu();
const panel = useTemplateRef<HTMLElement>('panel');
/** The visible screen; not a list, because the loop around it renders slots. */
const screen = useTemplateRef<{ focus: () => void }>('screen');

const isOff = computed(() => engineInfo.value?.terminal === false);
const current = computed(() => terminals.terminals.find(({ id }) => id === terminals.active));
const tabs = computed(() =>
  terminals.terminals.map((each) => ({
    id: each.id,
    label: labelOf(each),
    mark: outdatedOf(each) ? undefined : targetOf(each)?.colour,
    hint: hintOf(each),
  })),
);
const searching = ref(false);
const found = computed(() => terminals.states.get(terminals.active)?.found ?? { index: -1, count: 0 });

/** The connection of a terminal; undefined when it was deleted. A terminal outlives the choice of another one. */
function targetOf({ connection: to }: TerminalInfo) {
  return connection.find(to);
}
function nameOf(terminal: TerminalInfo): string {
  const outdated = outdatedOf(terminal);
  if (outdated) return t('terminal.outdated', { name: outdated.name });
  return targetOf(terminal)?.name ?? t('terminal.gone');
}
function hintOf(terminal: TerminalInfo): string {
  const [name, { member }] = [nameOf(terminal), terminal];
  return member === null ? t('terminal.hint', { name }) : t('terminal.hintMember', { name, member });
}
function labelOf(terminal: TerminalInfo): string {
  const { member } = terminal;
  const name = member === null ? nameOf(terminal) : `${nameOf(terminal)}/${member}`;
  const label = t('terminal.tab', { n: terminal.number, name });
  return terminal.exit === null ? label : t('terminal.tabEnded', { label });
}

/** A user who opens the panel wants a terminal of the current connection: the visible one, else any, else a new one. */
function showOwn(): void {
  const to = connection.ref;
  const { see } = terminals.wishes;
  terminals.wishes.see = null;
  if (!to || isOff.value || terminals.opening || see === terminals.active) return;
  const own = terminals.terminals.filter(
    (each) => isSameConnection(each.connection, to) && !outdatedOf(each),
  );
  const last = own.at(-1);
  if (!last) void terminals.open(to, null);
  else if (!own.some(({ id }) => id === terminals.active)) terminals.active = last.id;
}
onMounted(() => {
  if (terminals.ready) showOwn();
  else {
    const stop = watch(
      () => terminals.ready,
      () => {
        stop();
        showOwn();
      },
    );
  }
});
// The panel is asked for although it is open.
watch(dock.asked, () => {
  if (dock.panel.value === 'terminal' && terminals.ready) showOwn();
});

function focusScreen(): void {
  screen.value?.focus();
}
/** Focuses the terminal's own tab: arrows choose another, Tab moves on to the controls beside it. */
function focusTab(): void {
  panel.value?.querySelector<HTMLElement>('[role="tab"][data-state="active"]')?.focus();
}
watch(() => terminals.wishes.leave, focusTab);
watch(
  () => terminals.wishes.search,
  () => (searching.value = true),
);

async function find(text: string, direction: 'next' | 'previous', incremental: boolean): Promise<void> {
  if (current.value) (await terminals.view(current.value)).screen.find(text, direction, incremental);
}
async function closeSearch(): Promise<void> {
  searching.value = false;
  await nextTick();
  focusScreen();
}

async function copyAll(): Promise<void> {
  if (!current.value) return;
  const { text } = (await terminals.view(current.value)).screen;
  const n = text.split('\n').length;
  await copyAnnounced(text, t('terminal.copied', { n: formatNumber(n) }, n));
}
registerCommands(() => [
  {
    id: 'terminal.copyAll',
    group: t('shell.panel.terminal'),
    title: t('terminal.copyAll'),
    enabled: () => current.value !== undefined,
    run: () => void copyAll(),
  },
]);

/** The terminal to close although its shell is running. */
const closing = ref<string | null>(null);
const asked = computed(() => terminals.terminals.find(({ id }) => id === closing.value));
function close(): void {
  if (current.value?.exit === null) closing.value = current.value.id;
  else void terminals.close(terminals.active);
}

/** Arrow keys keep the focus on the tabs; clicking or opening a tab moves it to the terminal for typing. */
const focused = ref(true);
function onPointer(event: MouseEvent): void {
  if (!isOnTab(event)) return;
  focused.value = true;
  void nextTick(focusScreen);
}
function onTabKey(event: KeyboardEvent): void {
  if (!isOnTab(event)) return;
  focused.value = event.key === 'Enter';
  if (event.key === 'Delete') close();
  else if (event.key === 'Enter') focusScreen();
  else return;
  event.preventDefault();
}
function isOnTab({ target }: Event): boolean {
  return target instanceof Element && target.closest('[role="tab"]') !== null;
}
watch(
  () => terminals.terminals.length,
  () => (focused.value = true),
);
</script>

<template>
  <UiEmpty
    v-if="isOff"
    :icon="SquareTerminal"
    :title="t('terminal.off.title')"
    :text="t('terminal.off.text')"
  >
    <code class="rounded-md border border-line bg-canvas px-2 py-1 font-mono text-sm">{{
      t('terminal.off.command')
    }}</code>
  </UiEmpty>
  <div v-else-if="tabs.length > 0" ref="panel" class="flex h-full min-h-0 flex-col">
    <UiTabs
      v-model="terminals.active"
      :tabs="tabs"
      :label="t('terminal.tabs')"
      @click="onPointer"
      @keydown="onTabKey"
    >
      <template #end>
        <span class="mr-1 text-xs text-ink-faint"><kbd>F6</kbd> {{ t('terminal.leaves') }}</span>
        <UiMenu :label="t('terminal.new.label')" :items="newMenu()" align="end" size="sm">
          <template #trigger>
            <UiButton size="sm" variant="ghost" :icon="Plus" :busy="terminals.opening"
              >{{ t('terminal.new.label') }}<ChevronDown class="size-3.5" aria-hidden="true"
            /></UiButton>
          </template>
        </UiMenu>
        <UiIconButton
          size="sm"
          :icon="Search"
          :label="t('terminal.search.label')"
          :pressed="searching"
          @click="searching = !searching"
        />
        <UiIconButton size="sm" :icon="Copy" :label="t('terminal.copyAll')" @click="copyAll" />
        <UiIconButton
          size="sm"
          :icon="Trash2"
          :label="t('terminal.closeThis', { n: current?.number ?? 0 })"
          @click="close"
        />
      </template>
      <template v-for="each in terminals.terminals" :key="each.id" #[each.id]>
        <div class="relative flex h-full min-h-0 flex-col">
          <TerminalNotes v-if="each.notes.length > 0" :notes="each.notes" />
          <TerminalScreen ref="screen" class="flex-1" :terminal="each" :focused="focused" />
          <TerminalSearch v-if="searching" :found="found" @find="find" @close="closeSearch" />
          <TerminalEnd
            v-if="each.exit"
            :exit="each.exit"
            @restart="void terminals.restart(each.id)"
            @close="void terminals.close(each.id)"
          />
        </div>
      </template>
    </UiTabs>
    <FollowLink />
    <PasteLines />
    <UiConfirm
      :open="asked !== undefined"
      :title="t('terminal.closing.title', { n: asked?.number ?? 0 })"
      :text="t('terminal.closing.text')"
      :submit="t('terminal.closing.submit')"
      @update:open="closing = null"
      @confirm="asked && terminals.close(asked.id)"
    />
  </div>
  <UiEmpty
    v-else-if="terminals.ready && connection.ready"
    :icon="SquareTerminal"
    :title="connection.ref ? t('terminal.empty.title') : t('terminal.empty.noConnection')"
    :text="t('terminal.empty.text')"
  >
    <template v-if="connection.ref" #actions>
      <UiMenu :label="t('terminal.new.label')" :items="newMenu()">
        <template #trigger>
          <UiButton variant="primary" :icon="Plus" :busy="terminals.opening">{{
            t('terminal.new.label')
          }}</UiButton>
        </template>
      </UiMenu>
    </template>
  </UiEmpty>
</template>
