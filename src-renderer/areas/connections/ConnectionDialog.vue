<script setup lang="ts">
import { PlugZap, Trash2 } from '@lucide/vue';
import type { Cluster } from '@shared/contract/local';
import { connectionColours, type RemoteConnection } from '@shared/contract/connections';
import { computed, ref, shallowRef, toRefs, useId, watch } from 'vue';
import { failureText } from '../../i18n/failure-text';
import { failureSentence } from '../../i18n/failure-text';
import { t } from '../../i18n/text';
import UnfinishedJobs from '../../jobs/UnfinishedJobs.vue';
import { failureOf } from '../../rpc/failure';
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
import EndpointReports from './endpoint-test/EndpointReports.vue';
import { nameOf } from './endpoints';
import {
  draftOf,
  emptyForm,
  fieldOf,
  formOf,
  freeName,
  isChanged,
  isTested,
  problemsOf,
  useTypedConnections,
  withPasted,
  type ConnectionForm,
  type FormField,
} from './form';
import type { PastedConnection } from './pasted/pasted';
import { usePasteImport } from './pasted/paste-import';
import { unreadText } from './unread';
import { useRemotes } from '../../connection/remotes';

/**
 * Creates or edits a connection. A test reports for each endpoint whether it answers; saving contacts none.
 * Input stays until it is saved or cancelled; Escape keeps it.
 */
const { connection, local, signsIn } = defineProps<{
  /** The connection to edit; null for a new one. */
  connection: RemoteConnection | null;
  /** The local cluster that a new one leads to. */
  local?: Cluster;
  /** Whether "Sign in" opened it. If so, the focus starts on User or Password, and saving stays in the current area. */
  signsIn?: boolean;
}>();
const open = defineModel<boolean>('open', { required: true });
const remotes = useRemotes();
const current = useConnection();
const test = useConnectionTest();
const formId = useId();
const taken = usePasteImport(takeOver);

const kept = useTypedConnections();
const keptAs = connection?.id ?? local?.id ?? '';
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
/** Whether to show the mistakes of all fields; otherwise only of those the user has left. */
const tried = ref(false);
const left = ref<ReadonlySet<FormField>>(new Set());
const refused = shallowRef<{ readonly error: unknown; readonly form: ConnectionForm } | null>(null);
const saving = ref<'save' | 'connect' | null>(null);

watch(
  open,
  (now) => {
    test.forget();
    if (!now) return;
    empty.value = emptyForm(
      leastUsedColour(current.connections.map(({ colour }) => colour)),
      local?.nodes.map(({ clientUrl }) => clientUrl),
    );
    changedElsewhere.value = false;
    restored.value = isChanged(base.value, typed.value);
    tried.value = false;
    left.value = new Set();
    refused.value = null;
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
  if (pasted.endpoints) leave('endpoints');
}

/** Whether something that can be dropped is over the dialog. */
const dropping = ref(false);
function onDrop({ dataTransfer }: DragEvent): void {
  dropping.value = false;
  if (dataTransfer && !saving.value) void taken.drop(dataTransfer);
}
function onDragLeave({ currentTarget, relatedTarget }: DragEvent): void {
  const isInside =
    currentTarget instanceof Node && relatedTarget instanceof Node && currentTarget.contains(relatedTarget);
  if (!isInside) dropping.value = false;
}
function leave(field: FormField): void {
  if (form.value[field] !== '') left.value = new Set([...left.value, field]);
}

/** The name of a connection whose name is empty. */
const defaultName = computed(() =>
  freeName(
    local?.name ?? nameOf(form.value.endpoints),
    remotes.connections.filter(({ id }) => id !== connection?.id).map(({ name }) => name),
  ),
);
const first = computed(() => {
  if (!signsIn) return 'name';
  return connection?.user ? 'password' : 'user';
});
const problems = computed(() => problemsOf(form.value));
const errors = computed<Readonly<Partial<Record<FormField, string>>>>(() => {
  const texts: Partial<Record<FormField, string>> = {};
  for (const field of Object.keys(problems.value) as FormField[]) {
    const problem = problems.value[field];
    if (problem && (tried.value || left.value.has(field))) texts[field] = t(problem.key, problem.named);
  }
  for (const { field, text } of refusals.value) texts[field] ??= text;
  return texts;
});

/** What the engine or an endpoint refused, for fields that have not changed since. */
const refusals = computed(() => {
  const said = (test.reports.value ?? []).flatMap(({ outcome }) =>
    outcome.kind === 'failed' ? [outcome.failure] : [],
  );
  const saved = refused.value && failureOf(refused.value.error);
  const ofTest = [...said, failureOf(test.error.value)].flatMap((failure) => {
    const field = failure && fieldOf(failure);
    return field ? [{ field, text: failureSentence(failure) }] : [];
  });
  const field = saved && fieldOf(saved);
  const unchanged = field && refused.value?.form[field] === form.value[field];
  return unchanged ? [{ field, text: failureSentence(saved) }, ...ofTest] : ofTest;
});
/** A failure of saving or testing that belongs to no field. */
const failure = computed(() => {
  const other = (error: unknown) => {
    const value = failureOf(error);
    return error !== null && !(value && fieldOf(value)) ? error : null;
  };
  return other(refused.value?.error ?? null) ?? other(test.error.value);
});

function startTest(): void {
  // A test needs no name.
  const draft = draftOf({ ...form.value, name: '' }, t('connections.form.namePlaceholder'));
  if (draft) void test.start(connection?.id ?? null, draft);
  else tried.value = true;
}

async function save(then: 'save' | 'connect'): Promise<void> {
  tried.value = true;
  const sent = form.value;
  const draft = draftOf(sent, defaultName.value ?? undefined);
  if (!draft || saving.value) return;
  saving.value = then;
  const outcome = await remotes.save(connection?.id ?? null, draft);
  saving.value = null;
  if (!outcome.ok) {
    refused.value = { error: outcome.error, form: sent };
    return;
  }
  open.value = false;
  discard();
  if (then === 'save') {
    showToast({ tone: 'ok', title: t('connections.form.saved', { name: draft.name }) });
    return;
  }
  current.select({ kind: 'remote', id: outcome.value.id });
  if (!signsIn) openArea('members');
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
    :description="local ? t('connections.form.signIn', { name: local.name }) : t('connections.form.intro')"
  >
    <!-- Dropping needs a pointer; with a keyboard, the same files can be pasted or their paths typed. -->
    <!-- eslint-disable-next-line vuejs-accessibility/no-static-element-interactions -->
    <form
      :id="formId"
      class="flex flex-col gap-4 rounded-lg"
      :class="dropping && 'outline-2 outline-offset-4 outline-accent outline-dashed'"
      novalidate
      @submit.prevent="save('connect')"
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
        @left="leave"
        @pasted="taken.paste"
      >
        <template v-if="test.reports.value" #reports>
          <EndpointReports
            :reports="test.reports.value"
            :running="test.running.value"
            @cancel="test.cancel()"
          />
        </template>
      </ConnectionFields>
      <KeptAlive v-if="connection && isTested(typed)" :id="connection.id" change="form" />
      <UiFailure v-if="failure" :error="failure" />
    </form>
    <template #footer>
      <UiButton :icon="PlugZap" :busy="test.running.value" in-background @click="startTest">
        {{ test.reports.value ? t('connections.test.again') : t('connections.test.start') }}
      </UiButton>
      <UiButton v-if="connection" class="destroys" variant="ghost" :icon="Trash2" @click="askToDelete">
        {{ t('connections.form.delete') }}
      </UiButton>
      <span class="flex-1"></span>
      <UiButton @click="cancel">{{ t('connections.form.cancel') }}</UiButton>
      <UiButton :busy="saving === 'save'" @click="save('save')">{{ t('connections.form.save') }}</UiButton>
      <!-- Outside the form but tied to it by id: the footer stays visible while the form scrolls. -->
      <UiButton variant="primary" type="submit" :form="formId" :busy="saving === 'connect'">
        {{ t('connections.form.connect') }}
      </UiButton>
    </template>
  </UiDialog>
</template>
