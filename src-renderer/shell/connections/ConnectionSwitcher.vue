<script setup lang="ts">
import { Cable, ChevronsUpDown, FileArchive, FileCog, List, Plus } from '@lucide/vue';
import { computed, ref } from 'vue';
import { registerCommands, runCommand } from '../../actions/commands';
import { t } from '../../i18n/text';
import { isSameConnection, nameOf } from '../../connection/choice';
import { useConnection, type Connection } from '../../connection/current';
import { useRemotes } from '../../connection/remotes';
import { askForSnapshot } from '../../connection/snapshots';
import type { MenuItem } from '../../ui/overlays/menu';
import UiColourMark from '../../ui/UiColourMark.vue';
import UiEndpoint from '../../ui/UiEndpoint.vue';
import UiMenu from '../../ui/overlays/UiMenu.vue';
import { showConnection } from '../../navigation/show-connection';
import { snapshotText, useConnectionState, useShownVersion } from './connection-state';
import ConnectionList from './ConnectionList.vue';

/** What the window is connected to, and the way to something else. */
const remotes = useRemotes();
const connection = useConnection();
const stateOf = useConnectionState();
const isListOpen = ref(false);
registerCommands(() => [
  {
    id: 'connection.all',
    title: t('shell.connection.all'),
    group: t('connections.command.group'),
    enabled: () => connection.connections.length > 0,
    run: () => (isListOpen.value = true),
  },
]);

const shownName = computed(() => {
  if (connection.ref) return connection.name;
  return connection.ready ? t('shell.connection.none') : t('shell.connection.loading');
});
const version = useShownVersion();
/** Beside the name: where it runs, and which etcd version. */
const kind = computed(() => {
  const named = { version: version.value };
  if (connection.cluster) return t('shell.connection.local', named);
  if (connection.snapshot) return snapshotText(connection.snapshot);
  if (!connection.remote) return null;
  return t(version.value === '' ? 'shell.connection.remote' : 'shell.connection.remoteVersion', named);
});

function hintOf(each: Connection): string {
  if (each.kind === 'local')
    return [t('shell.connection.local', { version: each.cluster.version }), stateOf(each)]
      .filter(Boolean)
      .join(' · ');
  if (each.kind === 'snapshot') return snapshotText(each.snapshot);
  const { endpoints } = each.remote;
  const first = (endpoints[0] ?? '').replace(/^https?:\/\//, '');
  const more = endpoints.length - 1;
  const where = more > 0 ? t('shell.connection.endpoints', { first, more }) : first;
  return [t('shell.connection.remote'), where, stateOf(each)].filter(Boolean).join(' · ');
}

const entries = (kindOf: Connection['kind']) =>
  connection.connections
    .filter((each) => each.kind === kindOf)
    .map((each) => ({
      kind: 'check' as const,
      id: nameOf(each.ref),
      label: each.name,
      endpoint: hintOf(each),
      colour: each.colour,
      checked: isSameConnection(each.ref, connection.ref),
      run: () => showConnection(each.ref),
    }));
const separator = { kind: 'separator' } as const;
const items = computed<readonly MenuItem[]>(() => {
  const groups = [entries('local'), entries('remote'), entries('snapshot')].filter(
    ({ length }) => length > 0,
  );
  return [
    ...groups.flatMap((group) => [...group, separator]),
    {
      kind: 'item',
      id: 'new',
      label: t('local.header.new'),
      icon: Plus,
      run: () => void runCommand('local.new'),
    },
    {
      kind: 'item',
      id: 'openClusterFile',
      label: t('clusterFiles.open.command'),
      icon: FileCog,
      run: () => void runCommand('clusterFiles.open'),
    },
    {
      kind: 'item',
      id: 'newConnection',
      label: t('shell.connection.newConnection'),
      icon: Cable,
      run: () => (remotes.asking = { about: 'create' }),
    },
    {
      kind: 'item',
      id: 'openSnapshot',
      label: t('shell.connection.openSnapshot'),
      icon: FileArchive,
      run: () => askForSnapshot(),
    },
    ...(groups.length > 0
      ? [
          {
            kind: 'item' as const,
            id: 'all',
            label: t('shell.connection.all'),
            icon: List,
            run: () => (isListOpen.value = true),
          },
        ]
      : []),
  ];
});
</script>

<template>
  <UiMenu :label="t('shell.connection.list')" :items="items">
    <template #trigger>
      <!-- An endpoint is drawn in two parts, which would be read out as two words. -->
      <button
        type="button"
        :aria-label="[t('shell.connection.label'), shownName].join(' ')"
        class="flex h-7 max-w-72 min-w-0 items-center gap-2 rounded-md px-2 transition-colors duration-100 hover:bg-hover data-[state=open]:bg-hover"
      >
        <UiColourMark :colour="connection.colour" />
        <UiEndpoint class="font-semibold" :text="shownName" />
        <ChevronsUpDown class="size-3.5 shrink-0 text-ink-faint" aria-hidden="true" />
      </button>
    </template>
  </UiMenu>
  <ConnectionList v-if="isListOpen" v-model:open="isListOpen" />
  <!-- The version comes from the server and may be long, so it gets only the space that is left. -->
  <span v-if="kind" class="max-w-fit flex-1 truncate text-sm text-ink-muted">{{ kind }}</span>
</template>
