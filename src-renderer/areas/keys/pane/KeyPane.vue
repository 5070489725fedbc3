<script setup lang="ts">
import { Copy, Save, Undo2 } from '@lucide/vue';
import { toText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { computed, ref, shallowRef, useTemplateRef, watch } from 'vue';
import { t } from '../../../i18n/text';
import KeyText from '../../../values/KeyText.vue';
import { registerCommands } from '../../../actions/commands';
import { shortcutText } from '../../../actions/shortcut';
import { useConnection } from '../../../connection/current';
import { useLostQuorum } from '../../../members/lost-quorum';
import { useStoppedCluster } from '../../../members/stopped';
import { failureOf } from '../../../rpc/failure';
import { formatNumber } from '../../../words/format';
import UiBadge from '../../../ui/UiBadge.vue';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import UiIconButton from '../../../ui/buttons/UiIconButton.vue';
import ConflictDialog from './ConflictDialog.vue';
import { copyKey, copyValue } from '../state/copy';
import KeyChanged from './KeyChanged.vue';
import KeyMenu from './KeyMenu.vue';
import KeyMetadata from './KeyMetadata.vue';
import InvalidJson from './InvalidJson.vue';
import MemberCopy from './MemberCopy.vue';
import { useOpenKey } from './open-key';
import { invalidJsonIn } from './value-check';
import ValueEditor from './ValueEditor.vue';

/** One key: its metadata, and its value to read and edit. Remounted for each key. */
const { connection, path } = defineProps<{ connection: ConnectionRef; path: Uint8Array }>();
const emit = defineEmits<{ removed: [] }>();
const current = useConnection();
const open = useOpenKey(connection, path);
const { state, draft, mode, shown, bytes, saving } = open;
const editor = useTemplateRef<{ readonly focus: () => void }>('editor');

const name = toText(path);
const now = computed(() => (state.value.kind === 'there' ? state.value.now : null));
const known = computed(() => now.value ?? (state.value.kind === 'absent' ? state.value.last : null));
const readonly = computed(() => current.readOnly || (state.value.kind === 'absent' && draft.value === null));
const canSave = computed(() => draft.value !== null && draft.value.bytes !== null && !current.readOnly);

const stopped = useStoppedCluster();
/** What the pane shows of a key whose cluster is stopped, in place of what its endpoints do not answer. */
const stoppedLine = computed(() => {
  if (!stopped.value) return null;
  const { name: cluster } = stopped.value;
  return now.value
    ? t('keys.key.stopped', { cluster, revision: formatNumber(now.value.modRevision) })
    : t('keys.key.stoppedUnread', { cluster });
});

/** The tree beside it says why nothing can be read. */
const lostQuorum = useLostQuorum();
const isWaiting = computed(
  () => lostQuorum.value !== null && failureOf(open.readError.value)?.code === 'NO_LEADER',
);

const comparing = ref(false);
/** Where the JSON to be saved is invalid, while the user is asked. */
const invalidAt = shallowRef<ReturnType<typeof invalidJsonIn>>(null);
async function save(): Promise<void> {
  if (!canSave.value || !draft.value) return;
  invalidAt.value = invalidJsonIn(draft.value);
  if (invalidAt.value === null) await saveAsIs();
}
async function saveAsIs(): Promise<void> {
  invalidAt.value = null;
  if (canSave.value && (await open.save()) === 'conflict') comparing.value = true;
}
async function saveOver(): Promise<void> {
  const outcome = await open.saveOver();
  if (outcome !== 'conflict') comparing.value = false;
}
function takeTheirs(): void {
  open.discard();
  comparing.value = false;
}

registerCommands(() => [
  {
    id: 'keys.save',
    group: t('keys.command.group'),
    title: t('keys.command.save'),
    shortcut: 'Mod+S',
    run: () => void save(),
  },
  {
    id: 'keys.discard',
    group: t('keys.command.group'),
    title: t('keys.command.discard'),
    enabled: () => draft.value !== null,
    run: open.discard,
  },
  { id: 'keys.value', group: t('keys.command.group'), title: t('keys.command.value'), run: focus },
]);
/** Whether focus was requested before the value had loaded. */
let wanted = false;
function focus(): void {
  wanted = editor.value === null;
  editor.value?.focus();
}
watch(editor, (there) => {
  if (there && wanted) focus();
});
defineExpose({ focus });
</script>

<template>
  <!-- Scrolls in a low window, where the editor keeps a usable height. -->
  <section
    class="flex h-full min-h-0 flex-col gap-2 overflow-y-auto p-3"
    :aria-label="t('keys.key.label', { key: name })"
  >
    <header class="flex shrink-0 flex-wrap items-start gap-2">
      <div class="flex min-w-0 flex-1 basis-36 items-start gap-2">
        <h2
          class="max-h-[54px] min-w-0 overflow-y-auto py-1 font-mono text-sm leading-[18px] break-all select-text"
        >
          <KeyText v-slot="{ text }" :text="name">{{ text }}</KeyText>
        </h2>
        <UiIconButton :icon="Copy" :label="t('keys.key.copyKey')" @click="copyKey(path)" />
      </div>
      <div class="ml-auto flex shrink-0 items-center gap-1.5">
        <UiBadge v-if="draft" tone="warn">{{ t('keys.key.unsaved') }}</UiBadge>
        <UiButton v-if="draft" variant="ghost" :icon="Undo2" @click="open.discard">
          {{ t('keys.key.discard') }}
        </UiButton>
        <UiButton
          :variant="canSave ? 'primary' : 'ghost'"
          :icon="Save"
          :busy="saving"
          :disabled="!canSave"
          :title="shortcutText('Mod+S')"
          @click="save"
        >
          {{ state.kind === 'absent' && draft ? t('keys.changed.saveAgain') : t('keys.key.save') }}
        </UiButton>
        <KeyMenu :path="path" :exists="state.kind !== 'absent'" @reload="open.reload" />
      </div>
    </header>
    <p v-if="stoppedLine" class="shrink-0 text-sm text-ink-muted" role="status">{{ stoppedLine }}</p>
    <MemberCopy v-else-if="isWaiting" :connection="connection" :path="path" />
    <UiFailure v-else-if="open.readError.value" class="shrink-0" :error="open.readError.value">
      <template #actions>
        <UiButton size="sm" @click="open.reload">{{ t('keys.key.retry') }}</UiButton>
      </template>
    </UiFailure>
    <p v-else-if="state.kind === 'unread'" class="text-sm text-ink-faint" role="status">
      {{ t('keys.key.loading') }}
    </p>
    <!-- An unsaved edit is there to read even while its key cannot be read. -->
    <template v-if="state.kind !== 'unread' || draft">
      <KeyMetadata
        :of="known"
        :size="known || draft ? (bytes?.length ?? null) : null"
        :renewed="open.renewed.value"
        :gone="state.kind === 'absent'"
      />
      <KeyChanged
        :state="state"
        :draft="draft"
        :outdated="open.outdated.value"
        :ended-lease="open.endedLease.value"
        :read-only="current.readOnly"
        @compare="comparing = true"
        @take-theirs="takeTheirs"
        @again="open.restore"
        @close="emit('removed')"
      />
      <ValueEditor
        v-if="known || draft"
        ref="editor"
        :shown="shown"
        :mode="mode"
        :label="t('keys.value.label', { key: name })"
        :readonly="readonly"
        :editor-key="name"
        @mode="open.setMode"
        @text="open.type"
      >
        <UiButton v-if="bytes" size="sm" variant="ghost" :icon="Copy" @click="copyValue(bytes)">
          {{ t('keys.key.copyValue') }}
        </UiButton>
      </ValueEditor>
      <UiFailure v-if="open.saveError.value" class="shrink-0" :error="open.saveError.value" />
    </template>
    <InvalidJson v-if="invalidAt" open :place="invalidAt" @update:open="invalidAt = null" @save="saveAsIs" />
    <ConflictDialog
      v-if="draft"
      v-model:open="comparing"
      :draft="draft"
      :theirs="now"
      :busy="saving"
      :error="open.saveError.value"
      @keep-mine="saveOver"
      @take-theirs="takeTheirs"
    />
  </section>
</template>
