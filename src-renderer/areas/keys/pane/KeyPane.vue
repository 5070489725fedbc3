<script setup lang="ts">
import { Copy, FileDiff, Lock, Save, Undo2 } from '@lucide/vue';
import { toText } from '@shared/bytes';
import { type ConnectionRef, presentOf } from '@shared/contract/base/connection-ref';
import type { KeyValue } from '@shared/contract/keys';
import { computed, defineAsyncComponent, ref, shallowRef, useTemplateRef, watch } from 'vue';
import { toWriteKey } from '../../../connection/needs';
import { writeRefusal } from '../../../connection/refusal';
import { repeats } from '../../../i18n/failure-text';
import { t } from '../../../i18n/text';
import KeyText from '../../../values/KeyText.vue';
import { registerCommands } from '../../../actions/commands';
import { shortcutText } from '../../../actions/shortcut';
import { useLostQuorum, useReadDelay } from '../../../members/lost-quorum';
import { useStoppedCluster } from '../../../members/stopped';
import { failureOf } from '../../../rpc/failure';
import { formatNumber } from '../../../words/format';
import UiBadge from '../../../ui/UiBadge.vue';
import UiBanner from '../../../ui/UiBanner.vue';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import UiTabs from '../../../ui/UiTabs.vue';
import UiIconButton from '../../../ui/buttons/UiIconButton.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import { copyValue } from '../../../values/copy';
import { copyDraft, copyKey } from '../actions/copy';
import type { Draft } from '../drafts/drafts';
import { useKeyTab } from '../history/tab';
import ChooseVariant from '../value/ChooseVariant.vue';
import ConfirmObject from '../value/ConfirmObject.vue';
import DraftCharsets from '../value/DraftCharsets.vue';
import DraftDiff from '../value/DraftDiff.vue';
import FormatNotes from '../value/FormatNotes.vue';
import FormatSteps from '../value/FormatSteps.vue';
import ValueFiles from '../value/ValueFiles.vue';
import ValueStart from '../value/ValueStart.vue';
import { useBeforeSave } from './before-save';
import KeyChanged from './KeyChanged.vue';
import KeyConflict from './KeyConflict.vue';
import KeyMenu from './KeyMenu.vue';
import KeyMetadata from './KeyMetadata.vue';
import InvalidText from './InvalidText.vue';
import MemberCopy from './MemberCopy.vue';
import { useOpenKey } from './open-key';
import ValueEditor from './ValueEditor.vue';

/** One key: its metadata, its value to read and edit, and its history. Remounted for each key. */
const {
  connection,
  path,
  treeError = null,
} = defineProps<{
  connection: ConnectionRef;
  path: Uint8Array;
  /** The failure that the tree shows, which this pane does not repeat. */
  treeError?: unknown;
}>();
const emit = defineEmits<{ removed: [] }>();
const open = useOpenKey(connection, path);
const { state, arriving, draft, view, saving } = open;
const { mode, shown, steps } = view;
const editor = useTemplateRef<{ readonly focus: () => void }>('editor');

const KeyHistory = defineAsyncComponent(() => import('../history/KeyHistory.vue'));
const shownTab = useKeyTab();
const tabs = computed(() =>
  (['value', 'history'] as const).map((id) => ({ id, label: t(`history.tabs.${id}`) })),
);
const refusal = computed(() => (connection.at === undefined ? writeRefusal(toWriteKey(path)) : null));
const isReadOnly = computed(() => refusal.value !== null || connection.at !== undefined);

const name = toText(path);
const now = computed(() => (state.value.kind === 'there' ? state.value.now : null));
const known = computed(() => now.value ?? (state.value.kind === 'absent' ? state.value.last : null));
const readonly = computed(
  () => isReadOnly.value || view.isLocked.value || (state.value.kind === 'absent' && draft.value === null),
);
const bytes = computed(() => (draft.value ? draft.value.bytes : (view.now.value?.content ?? null)));
/** The key as it was when the text in the editor was read. */
const base = computed(() => (draft.value ? draft.value.base : (view.now.value?.of ?? null)));
/** The size of an edit is not known before it is encoded, or put into the stored layout. */
const size = computed(() => {
  const isAsTyped = steps.value.length === 0 && !draft.value?.isFormattedView;
  return (isAsTyped ? bytes.value : known.value?.value)?.length ?? arriving.value?.size ?? null;
});
const canSave = computed(() => draft.value !== null && draft.value.bytes !== null && !isReadOnly.value);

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
const readDelay = useReadDelay();
const isWaiting = computed(
  () => lostQuorum.value !== null && failureOf(open.readError.value)?.code === 'NO_LEADER',
);

const comparing = ref(false);
const reviewing = ref(false);
/** The edit that "Take theirs" dropped, until the next one begins. */
const dropped = shallowRef<Draft | null>(null);
watch(draft, (edit) => {
  if (edit) dropped.value = null;
  else comparing.value = reviewing.value = false;
});
const { question, isChecking, cleared, isReviewed } = useBeforeSave(open);
async function save(): Promise<void> {
  const edit = canSave.value ? await cleared() : null;
  if (edit && (await (isReviewed(edit) ? open.saveReviewed : open.save)(edit)) === 'conflict')
    comparing.value = true;
}
async function saveOver(seen: KeyValue | null): Promise<void> {
  if (!(await cleared()) || (await open.saveOver(seen)) !== 'conflict') comparing.value = false;
}
function takeMerged(edit: Draft | null): void {
  open.keep(edit);
  comparing.value = false;
}
function takeTheirs(): void {
  dropped.value = draft.value;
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
  shownTab.tab = 'value';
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
          :busy="saving || (isChecking && !question)"
          :disabled="!canSave"
          :refusal="refusal"
          :title="refusal ? undefined : shortcutText('Mod+S')"
          @click="save"
        >
          {{ state.kind === 'absent' && draft ? t('keys.changed.saveAgain') : t('keys.key.save') }}
        </UiButton>
        <KeyMenu :path="path" :exists="state.kind !== 'absent'" @reload="open.reload" />
      </div>
    </header>
    <p v-if="refusal" class="flex shrink-0 items-center gap-1.5 text-sm text-ink-muted">
      <Lock class="size-3.5 shrink-0" aria-hidden="true" />{{ refusal }}
    </p>
    <p v-if="stoppedLine" class="shrink-0 text-sm text-ink-muted" role="status">{{ stoppedLine }}</p>
    <MemberCopy v-else-if="isWaiting" :connection="connection" :path="path" />
    <div v-else-if="repeats(open.readError.value, treeError)" class="flex shrink-0 items-center gap-3">
      <p class="text-sm text-ink-muted" role="status">{{ t('keys.key.notRead') }}</p>
      <UiButton size="sm" @click="open.reload">{{ t('keys.key.retry') }}</UiButton>
    </div>
    <UiFailure v-else-if="open.readError.value" class="shrink-0" :error="open.readError.value">
      <template #actions>
        <UiButton size="sm" @click="open.reload">{{ t('keys.key.retry') }}</UiButton>
      </template>
    </UiFailure>
    <p v-else-if="state.kind === 'unread' && !arriving" class="text-sm text-ink-faint" role="status">
      {{ t(readDelay ? 'keys.key.delayed' : 'keys.key.loading') }}
    </p>
    <!-- An unsaved edit is there to read even while its key cannot be read. -->
    <template v-if="state.kind !== 'unread' || draft || arriving">
      <KeyMetadata
        :of="known ?? arriving?.of ?? null"
        :size="size"
        :renewed="open.renewed.value"
        :gone="state.kind === 'absent'"
        @history="shownTab.tab = 'history'"
      />
      <KeyChanged
        :state="state"
        :draft="draft"
        :outdated="open.outdated.value"
        :ended-lease="open.endedLease.value"
        :read-only="isReadOnly"
        @compare="comparing = true"
        @take-theirs="takeTheirs"
        @again="open.restore"
        @close="emit('removed')"
      />
      <UiBanner v-if="dropped" tone="info" :title="t('values.dropped.title')">
        <template #actions>
          <UiButton size="sm" :icon="Undo2" @click="open.keep(dropped)">{{
            t('values.dropped.undo')
          }}</UiButton>
          <UiButton size="sm" variant="ghost" @click="dropped = null">{{ t('ui.close') }}</UiButton>
        </template>
      </UiBanner>
      <UiFailure
        v-if="open.saveError.value"
        class="shrink-0"
        :error="open.saveError.value"
        :when="t('keys.key.lastSave')"
      />
      <UiTabs
        v-model="shownTab.tab"
        :class="shownTab.tab === 'value' ? 'min-h-54!' : 'min-h-96!'"
        :tabs="tabs"
        :label="t('history.tabs.label')"
      >
        <template #value
          ><div class="flex h-full flex-col pt-2">
            <ValueEditor
              v-if="view.now.value || draft"
              ref="editor"
              :shown="shown"
              :mode="mode"
              :label="t('keys.value.label', { key: name })"
              :readonly="readonly"
              :editor-key="`${name} ${steps.join()} ${view.isMasked.value}`"
              :revision="base?.modRevision"
              :generated="steps.length > 0 && Boolean(view.now.value?.language)"
              :error="open.misfit.value"
              @mode="open.setMode"
              @text="open.type"
              @paste="isReadOnly || open.load($event, base)"
            >
              <template #formats>
                <DraftCharsets :draft="draft" @change="open.keep">
                  <FormatSteps :view="view" :is-edited="draft !== null" @mode="open.setMode" />
                </DraftCharsets>
              </template>
              <template #notes><FormatNotes :view="view" :is-edited="draft !== null" /></template>
              <UiIconButton
                v-if="draft"
                :disabled="view.isMasked.value"
                :icon="FileDiff"
                :label="t('values.changes.open')"
                @click="reviewing = true"
              />
              <ValueFiles v-else :view="view" @load="open.load" />
              <UiIconButton
                v-if="bytes"
                :icon="Copy"
                :label="t('keys.key.copyValue')"
                @click="draft ? copyDraft(draft) : copyValue(bytes, base?.value)"
              />
            </ValueEditor>
            <ValueStart v-else-if="arriving" :start="arriving.start" :path="path" />
            <p v-else-if="known" class="text-sm text-ink-faint" role="status">{{ t('values.decoding') }}</p>
          </div></template
        >
        <template #history><KeyHistory :connection="presentOf(connection)" :path="path" /></template>
      </UiTabs>
    </template>
    <template v-if="question && draft">
      <InvalidText v-if="'problem' in question" :problem="question.problem" @answer="question.answer" />
      <ChooseVariant
        v-else-if="'options' in question"
        :options="question.options"
        @answer="question.answer"
      />
      <ConfirmObject v-else :connection="connection" :word="question.word" @answer="question.answer"
        ><DraftDiff :draft="draft"
      /></ConfirmObject>
    </template>
    <UiDialog v-if="draft" v-model:open="reviewing" size="lg" :title="t('values.changes.title')">
      <DraftDiff :draft="draft" />
    </UiDialog>
    <KeyConflict
      v-if="draft && comparing"
      :connection="connection"
      :draft="draft"
      :theirs="now"
      :sender="open.sender"
      :busy="saving"
      :error="open.saveError.value"
      @close="comparing = false"
      @merged="takeMerged"
      @keep-mine="saveOver"
      @take-theirs="takeTheirs"
    />
  </section>
</template>
