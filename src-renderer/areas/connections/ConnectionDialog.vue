<script setup lang="ts">
import { FileInput, PlugZap, Trash2 } from '@lucide/vue';
import type { FailureValue } from '@shared/contract/base/failures';
import type { ConnectionSettings } from '@shared/contract/connection-files';
import { connectionColours, type RemoteConnection } from '@shared/contract/connections';
import { freeName } from '@shared/contract/starting-access';
import { computed, nextTick, ref, shallowRef, toRefs, useId, watch } from 'vue';
import { failureText } from '../../i18n/failure-text';
import { t } from '../../i18n/text';
import UnfinishedJobs from '../../jobs/UnfinishedJobs.vue';
import { openClusterTab } from '../../navigation/cluster-tab';
import { openArea } from '../../navigation/shown-area';
import { askBeforeLeaving } from '../../ui/form/unsaved';
import { showToast } from '../../ui/overlays/toast';
import UiBanner from '../../ui/UiBanner.vue';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiDialog from '../../ui/overlays/UiDialog.vue';
import UiFailure from '../../ui/UiFailure.vue';
import ConnectionFields from './ConnectionFields.vue';
import KeptAlive from './KeptAlive.vue';
import { useConnectionTest } from './endpoint-test/connection-test';
import { leastUsedColour } from '../../connection/colour';
import { useConnection } from '../../connection/current';
import TestResult from './endpoint-test/TestResult.vue';
import { nameOf } from './endpoints';
import {
  draftOf,
  emptyForm,
  formOf,
  formOfSettings,
  isChanged,
  isTested,
  useTypedConnections,
  withPasted,
  type ConnectionForm,
} from './form';
import { useFormErrors } from './form-errors';
import { fieldOf } from './failure-field';
import type { PastedConnection } from './pasted/pasted';
import { usePasteImport } from './pasted/paste-import';
import { routeName } from './route/route-form';
import { unreadText } from './unread';
import { useRemotes } from '../../connection/remotes';

/**
 * Creates or edits a connection. A test reports for each endpoint whether it answers; saving contacts none.
 * Input stays until it is saved or cancelled; Escape keeps it.
 */
const { connection, imported, signsIn, cause } = defineProps<{
  /** The connection to edit; null for a new one. */
  connection: RemoteConnection | null;
  /** Whether "Sign in" opened it. If so, the focus starts on User or Password, and saving stays in the current area. */
  signsIn?: boolean;
  /** The failure that opened it. Its field gets the focus, and says what is wrong. */
  cause?: FailureValue | undefined;
  /** The settings that a new one starts with. Saving them stays in the current area. */
  imported?: ConnectionSettings;
}>();
const open = defineModel<boolean>('open', { required: true });
const remotes = useRemotes();
const current = useConnection();
const test = useConnectionTest();
const formId = useId();
const taken = usePasteImport(takeOver);

const kept = useTypedConnections();
const keptAs = connection?.id ?? (imported ? `imported ${imported.name}` : '');
const { typed } = toRefs(kept.of(keptAs));
/** A new connection; its colour stays while the dialog is open. */
const empty = shallowRef<ConnectionForm>(emptyForm(connectionColours[0]));
/**
 * The form before any input; unsaved input overrides it. It follows the connection, so that a save does not undo what another
 * window has changed meanwhile.
 */
const base = computed(() => (connection ? formOf(connection) : empty.value));
const form = computed<ConnectionForm>(() => ({ ...base.value, ...typed.value }));
askBeforeLeaving(() => open.value && isChanged(base.value, typed.value));
/** Whether another window has saved the connection since the dialog opened. */
const changedElsewhere = ref(false);
/** Whether the form contains unsaved input from before. */
const restored = ref(false);
const { errors, failure, ...mistakes } = useFormErrors(form, test);
/** What Enter does. */
const submitted = imported ? 'save' : 'connect';
const saving = ref<'save' | 'connect' | null>(null);

watch(
  open,
  (now) => {
    test.forget();
    if (!now) return;
    empty.value = imported
      ? formOfSettings(imported)
      : emptyForm(leastUsedColour(current.connections.map(({ colour }) => colour)));
    changedElsewhere.value = false;
    restored.value = isChanged(base.value, typed.value);
    mistakes.reset();
    if (cause) mistakes.refuse(cause, form.value);
    taken.forget();
  },
  { immediate: true },
);

watch(base, (now, before) => {
  if (!open.value || !connection || saving.value || !isChanged(before, now)) return;
  changedElsewhere.value = true;
  test.forget();
});

function type(part: Partial<ConnectionForm>): void {
  if ('endpoints' in part) taken.forget();
  change(part);
}
function change(part: Partial<ConnectionForm>): void {
  typed.value = { ...typed.value, ...part };
  // Results for other endpoints or another user do not apply any more.
  if (isTested(part)) test.forget();
}
function takeOver(pasted: PastedConnection): void {
  change(withPasted(form.value, pasted));
  // The user sees at once what of it cannot be used.
  if (pasted.endpoints) mistakes.leave('endpoints');
}

/** The names under which Quorate and the other tools export their connections. */
const CONNECTION_FILE = /\.wbc$|^(?:etcd-manager-settings|quorate-connections).*\.json$/i;
/** Whether something that can be dropped is over the dialog. */
const dropping = ref(false);
function onDrop({ dataTransfer }: DragEvent): void {
  dropping.value = false;
  if (!dataTransfer || saving.value) return;
  const file = [...dataTransfer.files].find(({ name }) => CONNECTION_FILE.test(name));
  if (file) remotes.asking = { about: 'import', file };
  else void taken.drop(dataTransfer);
}
function onDragLeave({ currentTarget, relatedTarget }: DragEvent): void {
  const isInside =
    currentTarget instanceof Node && relatedTarget instanceof Node && currentTarget.contains(relatedTarget);
  if (!isInside) dropping.value = false;
}

/** The name of a connection whose name is empty. */
const defaultName = computed(() => {
  const name = routeName(form.value.route) ?? nameOf(form.value.endpoints);
  const others = remotes.connections.filter(({ id }) => id !== connection?.id);
  return name === null
    ? null
    : freeName(
        name,
        others.map((other) => other.name),
      );
});
const first = computed(() => {
  const field = cause && fieldOf(cause, base.value);
  if (field) return field;
  if (!signsIn) return 'name';
  return connection?.user ? 'password' : 'user';
});

/** The form may be longer than the dialog. */
async function revealMistake(): Promise<void> {
  mistakes.showAll();
  await nextTick();
  document.getElementById(formId)?.querySelector('[role=alert]')?.scrollIntoView({ block: 'center' });
}

function startTest(): void {
  // A test needs no name.
  const draft = draftOf({ ...form.value, name: '' }, t('connections.form.namePlaceholder'));
  if (draft) void test.start(connection?.id ?? null, draft);
  else void revealMistake();
}

async function save(then: 'save' | 'connect'): Promise<void> {
  const sent = form.value;
  const draft = draftOf(sent, defaultName.value ?? undefined);
  if (saving.value) return;
  if (!draft) return revealMistake();
  saving.value = then;
  const isShown = connection !== null && current.remote?.id === connection.id;
  const outcome = await remotes.save(connection?.id ?? null, draft);
  saving.value = null;
  if (!outcome.ok) {
    mistakes.refuse(outcome.error, sent);
    return revealMistake();
  }
  open.value = false;
  discard();
  // A connection whose namespace has changed has a new ID.
  if (then === 'connect' || isShown) current.select({ kind: 'remote', id: outcome.value.id });
  if (then === 'save') {
    showToast({ tone: 'ok', title: t('connections.form.saved', { name: draft.name }) });
    return;
  }
  // A connection that was edited from a tab returns to it.
  if (!connection) openClusterTab('overview');
  else if (!signsIn) openArea('members');
}

function discard(): void {
  kept.clear(keptAs);
  restored.value = false;
  test.forget();
}
function cancel(): void {
  discard();
  open.value = false;
}
function askToDelete(): void {
  if (connection) remotes.asking = { about: 'remove', id: connection.id };
}
</script>

<template>
  <UiDialog
    v-model:open="open"
    size="lg"
    :title="
      connection
        ? t('connections.form.editTitle', { name: connection.name })
        : t('connections.form.createTitle')
    "
    :description="imported ? t('connections.form.imported') : t('connections.form.intro')"
  >
    <!-- Dropping needs a pointer; with a keyboard, the same files can be pasted or their paths typed. -->
    <!-- eslint-disable-next-line vuejs-accessibility/no-static-element-interactions -->
    <form
      :id="formId"
      class="flex flex-col gap-4 rounded-lg"
      :class="dropping && 'outline-2 outline-offset-4 outline-accent outline-dashed'"
      novalidate
      @submit.prevent="save(submitted)"
      @dragover.prevent="dropping = true"
      @dragleave="onDragLeave"
      @drop.prevent="onDrop"
    >
      <p v-if="dropping" class="text-sm text-accent">{{ t('connections.form.drop') }}</p>
      <UiBanner
        v-if="remotes.problem"
        tone="warn"
        :title="failureText(remotes.problem).what"
        :text="unreadText(remotes.problem)"
      />
      <UiBanner v-if="restored" tone="info" :title="t('connections.form.restored')">
        <template #actions>
          <UiButton size="sm" @click="discard">{{ t('connections.form.discard') }}</UiButton>
        </template>
      </UiBanner>
      <UiBanner
        v-if="changedElsewhere"
        tone="warn"
        :title="t('connections.form.changedElsewhere')"
        :text="t('connections.form.changedElsewhereText')"
      />
      <UnfinishedJobs v-if="connection" :keys="{ kind: 'remote', id: connection.id }" />
      <ConnectionFields
        :form="form"
        :errors="errors"
        :first="first"
        :secrets-kept="remotes.secretsKept"
        :default-name="defaultName"
        :taken="taken.lines.value"
        @change="type"
        @left="mistakes.leave"
        @pasted="taken.paste"
      >
        <template v-if="test.result.value" #reports>
          <TestResult
            :result="test.result.value"
            :running="test.running.value"
            @cancel="test.cancel()"
            @retry="startTest"
          />
        </template>
      </ConnectionFields>
      <KeptAlive v-if="connection && isTested(typed)" :id="connection.id" change="form" />
      <UiFailure v-if="failure" :error="failure" />
    </form>
    <template #footer>
      <UiButton :icon="PlugZap" :busy="test.running.value" in-background @click="startTest">
        {{ test.result.value ? t('connections.test.again') : t('connections.test.start') }}
      </UiButton>
      <UiButton v-if="connection" class="destroys" variant="ghost" :icon="Trash2" @click="askToDelete">
        {{ t('connections.form.delete') }}
      </UiButton>
      <UiButton
        v-else-if="!imported"
        variant="ghost"
        :icon="FileInput"
        @click="remotes.asking = { about: 'import' }"
      >
        {{ t('connections.form.import') }}
      </UiButton>
      <span class="flex-1"></span>
      <UiButton @click="cancel">{{ t('connections.form.cancel') }}</UiButton>
      <UiButton v-if="!imported" :busy="saving === 'save'" @click="save('save')">{{
        t('connections.form.save')
      }}</UiButton>
      <!-- Outside the form but tied to it by id: the footer stays visible while the form scrolls. -->
      <UiButton variant="primary" type="submit" :form="formId" :busy="saving === submitted">
        {{ imported ? t('connections.form.save') : t('connections.form.connect') }}
      </UiButton>
    </template>
  </UiDialog>
</template>
