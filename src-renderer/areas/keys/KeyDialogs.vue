<script setup lang="ts">
import { toText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { computed, defineAsyncComponent } from 'vue';
import { nameOf } from '../../connection/choice';
import ChangeLease from './ChangeLease.vue';
import CopyValue from './copy/CopyValue.vue';
import CreateKey from './CreateKey.vue';
import DeleteFolder from './DeleteFolder.vue';
import DeleteKey from './DeleteKey.vue';
import SchemasDialog from './schemas/SchemasDialog.vue';
import { useKeys } from './view/store';
import type { KeysView } from './view/view';

/** The dialogs of the area; the store decides which is open. The dialog for a new key keeps its input. */
const { connection, view } = defineProps<{ connection: ConnectionRef; view: KeysView }>();
const emit = defineEmits<{ created: [key: Uint8Array]; removed: [path: Uint8Array] }>();
const keys = useKeys();
// It brings a YAML parser along.
const SubtreeDialog = defineAsyncComponent(() => import('./subtree/SubtreeDialog.vue'));

const asking = computed(() => keys.asking);
const NOTHING = { prefix: new Uint8Array(0), copied: null, withLease: '' };
const creating = computed(() => (asking.value?.about === 'create' ? asking.value : NOTHING));
const edited = computed(() =>
  keys.drafts.filter((each) => nameOf(each.connection) === nameOf(connection)).map(({ draft }) => draft.key),
);

function opened(now: boolean): void {
  if (!now) keys.asking = null;
}
</script>

<template>
  <component
    :is="asking.dialog"
    v-if="asking?.about === 'dialog'"
    v-bind="asking.props"
    open
    :connection="connection"
    @update:open="opened"
  />
  <CreateKey
    :open="asking?.about === 'create'"
    :connection="connection"
    :prefix="creating.prefix"
    :copied="creating.copied"
    :with-lease="creating.withLease"
    @update:open="opened"
    @open="(key) => emit('created', key)"
  />
  <ChangeLease
    v-if="asking?.about === 'changeLease'"
    :key="toText(asking.key.key)"
    open
    :connection="connection"
    :of="asking.key"
    @update:open="opened"
  />
  <CopyValue
    v-if="asking?.about === 'copyValue'"
    :key="toText(asking.key.key)"
    open
    :connection="connection"
    :of="asking.key"
    @update:open="opened"
  />
  <SchemasDialog
    v-if="asking?.about === 'schemas'"
    open
    :connection="connection"
    :path="asking.path"
    @update:open="opened"
  />
  <SubtreeDialog
    v-if="asking?.about === 'subtree'"
    :key="toText(asking.prefix)"
    open
    :connection="connection"
    :prefix="asking.prefix"
    :delimiters="view.delimiters.value"
    @update:open="opened"
  />
  <DeleteKey
    v-if="asking?.about === 'removeKey'"
    :key="toText(asking.key)"
    open
    :connection="connection"
    :path="asking.key"
    @update:open="opened"
    @removed="(path) => emit('removed', path)"
  />
  <DeleteFolder
    v-if="asking?.about === 'removeFolder'"
    :key="toText(asking.prefix)"
    open
    :connection="connection"
    :prefix="asking.prefix"
    :filtered="view.filter.value.length > 0"
    :edited="edited"
    @update:open="opened"
    @removed="(path) => emit('removed', path)"
  />
</template>
