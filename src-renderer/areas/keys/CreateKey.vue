<script setup lang="ts">
import { FileUp } from '@lucide/vue';
import { fromText, toText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { KeyValue } from '@shared/contract/keys';
import { computed, ref, shallowRef, useId, useTemplateRef, watch } from 'vue';
import { announceChange } from '../../changes/undo';
import KubernetesWarning from '../../connection/KubernetesWarning.vue';
import UnlockButton from '../../connection/UnlockButton.vue';
import { toWriteKey } from '../../connection/needs';
import { rolesRefusal, writeRefusal } from '../../connection/refusal';
import { clearAfterSignIn } from '../../connection/saved';
import { failureSentence } from '../../i18n/failure-text';
import KeyInput from '../../connection/KeyInput.vue';
import { t } from '../../i18n/text';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiBanner from '../../ui/UiBanner.vue';
import UiDialog from '../../ui/overlays/UiDialog.vue';
import WriteCancel from '../../members/WriteCancel.vue';
import UiFailure from '../../ui/UiFailure.vue';
import UiField from '../../ui/form/UiField.vue';
import UiKeptInput from '../../ui/form/UiKeptInput.vue';
import { announceConflict, announceFailedWrite } from '../../words/announce';
import { formatNumber } from '../../words/format';
import { useCopyMask } from './drafts/copy-mask';
import {
  copyNameOf,
  type CreateField,
  fieldOfFailure,
  followOriginal,
  formNameOf,
  isTyped,
  readLease,
  startOf,
  useCreateForms,
  valueTyped,
} from './drafts/create-form';
import { draftWith, inMode, shownOf } from './drafts/drafts';
import { useLeaseField } from './lease/lease-field';
import { engine } from '../../rpc/engine';
import { WriteDeclined, isOtherCluster } from '../../rpc/failure';
import { useLiveOf } from '../../rpc/live';
import { newSender } from '../../rpc/wire';
import { problemIn } from './pane/value-check';
import ValueEditor from './pane/ValueEditor.vue';
import DraftCharsets from './value/DraftCharsets.vue';
import SecretsButton from '../../values/SecretsButton.vue';
import { loadValue } from './value/value-files';
import { autoMode } from '../../values/value-mode';

/**
 * Creates a key, and only if it does not exist yet. Cancel discards the input. Input of a dialog that closes otherwise
 * (Escape, a click outside, a connection that goes) is kept for its prefix alone, and the dialog says so when it is
 * shown again. A failure is shown beside its field. Remounted for each connection.
 */
const {
  connection,
  prefix,
  copied = null,
  withLease = '',
} = defineProps<{
  connection: ConnectionRef;
  prefix: Uint8Array;
  /** The key whose value the new one begins with, in place of an empty one. */
  copied?: Pick<KeyValue, 'key' | 'value'> | null | undefined;
  /** The lease that it begins with; '' for none. */
  withLease?: string | undefined;
}>();
const emit = defineEmits<{ open: [key: Uint8Array] }>();
const open = defineModel<boolean>('open', { required: true });
const form = useId();
const leaseField = useLeaseField();
const keyField = useTemplateRef<{ readonly focus: () => void }>('keyField');
watch(keyField, (field) => field?.focus(), { flush: 'post' });

const status = useLiveOf(
  () => (open.value ? connection : null),
  (to, signal) => engine.keys.status({ connection: to }, { signal }),
);
/** The cluster that was shown when the dialog opened. By now its address may lead to another one. */
const shownCluster = ref<string | undefined>();
watch(
  () => status.state.value?.clusterId,
  (id) => (shownCluster.value ??= id),
);

const forms = useCreateForms();
/** The form that is shown; that of the last prefix while the dialog is closed. */
const formName = ref(formNameOf(connection, prefix, withLease));
const start = shallowRef(startOf(prefix, copied, withLease));
const input = shallowRef(forms.of(formName.value));
const isBack = ref(false);
const tried = ref(false);
/** What was refused once because it is not valid in its language; sent again, it is taken. */
const doubted = ref<string | null>(null);
const sender = computed(() => input.value.sender ?? newSender());
const busy = computed(() => input.value.sender !== undefined);
// An earlier dialog's write clears the form when it succeeds, so this dialog closes too.
watch([input, busy], ([now, isBusy], [before]) => {
  if (now === before && !isBusy && now.key === '') open.value = false;
});
const failed = shallowRef<{ readonly error: unknown; readonly sent: string } | null>(null);
clearAfterSignIn(failed, ({ error }) => error);
/** The key that already exists, and its mod revision. */
const exists = shallowRef<{
  readonly key: Uint8Array;
  readonly text: string;
  readonly revision: string;
} | null>(null);

watch(
  open,
  (now) => {
    if (!now) {
      // A copy that was left as it is would count as typed.
      if (!isTyped(input.value, start.value)) forms.clear(formName.value);
      return;
    }
    failed.value = null;
    exists.value = null;
    shownCluster.value = undefined;
    tried.value = false;
    doubted.value = null;
    formName.value = copied ? copyNameOf(connection, copied.key) : formNameOf(connection, prefix, withLease);
    start.value = startOf(prefix, copied, withLease);
    input.value = forms.of(formName.value);
    followOriginal(input.value, start.value, copied?.value);
    isBack.value = isTyped(input.value, start.value);
    if (!isBack.value) begin();
  },
  { immediate: true },
);
function begin(): void {
  const { key, value: first, lease: id } = start.value;
  Object.assign(input.value, { key, value: first, lease: id, original: copied?.value });
}
function clear(): void {
  forms.clear(formName.value);
  begin();
  isBack.value = false;
  keyField.value?.focus();
}
/** Leaves the dialog. What was sent is not discarded: the user may want it again when it fails. */
function leave(): void {
  if (!busy.value) forms.clear(formName.value);
  open.value = false;
}

/** The key that exists, while its name is still in the field. */
const taken = computed(() => (exists.value?.text === input.value.key ? exists.value : null));
const isDoubted = computed(() => doubted.value !== null && doubted.value === typedNow.value);

const parsed = computed(() => fromText(input.value.key));
const lease = computed(() => readLease(input.value.lease));
const value = computed({
  get: () => input.value.value,
  set: (draft) => (input.value.value = draft),
});
const shown = computed(() => (value.value ? shownOf(value.value) : { text: '', as: 'exact' as const }));
const { masked, hasSecrets, isRevealed } = useCopyMask(
  connection,
  () => (open.value ? copied : null),
  () => value.value,
);
/** Everything that is sent, to decide whether a failure still applies. */
const typedNow = computed(() => JSON.stringify([input.value.key, shown.value.text, input.value.lease]));

const failure = computed(() =>
  failed.value?.sent === typedNow.value
    ? { field: fieldOfFailure(failed.value.error), error: failed.value.error }
    : null,
);
const keyRefusal = computed(() =>
  parsed.value.ok && parsed.value.bytes.length > 0 ? rolesRefusal(toWriteKey(parsed.value.bytes)) : null,
);
function errorOf(field: CreateField): string | null {
  if (failure.value?.field === field) return failureSentence(failure.value.error);
  if (field === 'key') {
    if (!parsed.value.ok) {
      const { at, found } = parsed.value;
      return t(found.startsWith('\\') ? 'keys.create.escape' : 'keys.create.surrogate', {
        found,
        position: at + 1,
      });
    }
    return tried.value && parsed.value.bytes.length === 0 ? t('keys.create.keyEmpty') : null;
  }
  return field === 'lease' && !lease.value.ok ? t('keys.create.leaseInvalid') : null;
}
const errors = computed(() => ({ key: errorOf('key'), value: errorOf('value'), lease: errorOf('lease') }));

async function submit(): Promise<void> {
  tried.value = true;
  const [key, chosen, bytes] = [parsed.value, lease.value, value.value?.bytes];
  if (!key.ok || key.bytes.length === 0 || !chosen.ok || !bytes || busy.value) return;
  const [sent, sentForm] = [typedNow.value, formName.value];
  const isLeft = () => !open.value || formName.value !== sentForm;
  const sentBy = newSender();
  forms.of(sentForm).sender = sentBy;
  exists.value = null;
  try {
    if (value.value && doubted.value !== sent && (await problemIn(value.value))) {
      doubted.value = sent;
      return;
    }
    const result = await engine.keys.put(
      {
        connection,
        key: key.bytes,
        value: bytes,
        lease: chosen.lease,
        guard: { kind: 'absent', clusterId: shownCluster.value },
      },
      sentBy,
    );
    if (result.kind === 'conflict') {
      if (isLeft()) announceConflict(toText(key.bytes));
      const revision = formatNumber(result.current?.modRevision ?? '0');
      exists.value = { key: key.bytes, text: input.value.key, revision };
      return;
    }
    forms.clear(sentForm);
    announceChange(result.change ?? null, { title: t('keys.create.done', { key: toText(key.bytes) }) });
    // A user who has left the dialog is working on something else by now.
    if (!isLeft()) openExisting(key.bytes);
  } catch (error) {
    if (error instanceof WriteDeclined) return;
    failed.value = { error, sent };
    // The user is told, and may want it there.
    if (isOtherCluster(error)) shownCluster.value = status.state.value?.clusterId;
    if (isLeft()) announceFailedWrite(error, { does: 'create', name: toText(key.bytes) });
  } finally {
    forms.of(sentForm).sender = undefined;
  }
}
const language = computed(() => {
  const mode = value.value?.mode ?? 'text';
  return t(`keys.value.modes.${mode}`);
});
async function load(): Promise<void> {
  const bytes = await loadValue();
  if (bytes) takeBytes(bytes);
}
function takeBytes(bytes: Uint8Array): void {
  const key = parsed.value.ok ? parsed.value.bytes : prefix;
  value.value = draftWith(key, bytes, autoMode(bytes, key));
}
function openExisting(key: Uint8Array): void {
  open.value = false;
  emit('open', key);
}
</script>

<template>
  <UiDialog v-model:open="open" size="lg" :title="t('keys.create.title')">
    <form :id="form" class="flex flex-col gap-3" novalidate @submit.prevent="submit">
      <KubernetesWarning :connection="connection" />
      <UiKeptInput v-if="isBack" @clear="clear" />
      <UiField
        v-slot="field"
        :label="t('keys.create.key')"
        :hint="keyRefusal ?? t('keys.create.keyHint')"
        :error="errors.key"
      >
        <KeyInput
          ref="keyField"
          v-bind="field"
          v-model="input.key"
          :invalid="field.invalid || taken !== null"
          :connection="connection"
          :select-from="start.nameAt"
        />
      </UiField>
      <UiBanner
        v-if="isDoubted"
        tone="warn"
        :title="t('keys.invalid.title', { language })"
        :text="t('keys.invalid.text', { language })"
      />
      <UiBanner v-if="taken" tone="warn" :title="t('keys.create.exists', { revision: taken.revision })">
        <template #actions>
          <UiButton size="sm" @click="openExisting(taken.key)">{{ t('keys.create.open') }}</UiButton>
        </template>
      </UiBanner>
      <div class="flex flex-col gap-1">
        <span class="text-sm font-medium text-ink-muted" aria-hidden="true">{{
          t('keys.create.value')
        }}</span>
        <div class="flex h-[min(240px,32vh)] flex-col">
          <ValueEditor
            v-if="value"
            :shown="masked === null ? shown : { text: masked, as: 'exact' }"
            :readonly="masked !== null"
            :mode="value.mode"
            :label="t('keys.create.value')"
            :editor-key="`new ${masked === null}`"
            :error="errors.value"
            @mode="(mode) => value && (value = inMode(value, mode))"
            @text="(text) => value && (value = valueTyped(value.mode, text))"
            @paste="takeBytes"
          >
            <template #formats><DraftCharsets :draft="value" @change="value = $event" /></template>
            <SecretsButton v-if="hasSecrets" :is-masked="!isRevealed" @click="isRevealed = !isRevealed" />
            <UiButton size="sm" variant="ghost" :icon="FileUp" :disabled="shown.text !== ''" @click="load">{{
              t('values.file.load')
            }}</UiButton>
          </ValueEditor>
        </div>
      </div>
      <UiField
        v-slot="field"
        class="max-w-[360px]"
        :label="t('keys.create.lease')"
        :hint="t('keys.create.leaseHint')"
        :error="errors.lease"
      >
        <component
          :is="leaseField"
          v-bind="field"
          v-model="input.lease"
          mono
          :placeholder="t('keys.create.noLease')"
        />
      </UiField>
      <UiFailure v-if="failure && failure.field === null" :error="failure.error" />
    </form>
    <template #footer>
      <WriteCancel :sender="sender" :sent="busy" @leave="leave" />
      <UnlockButton :connection="connection" />
      <UiButton
        variant="primary"
        type="submit"
        :form="form"
        :busy="busy"
        :refusal="writeRefusal() ?? keyRefusal"
        >{{ t(isDoubted ? 'keys.invalid.create' : 'keys.create.submit') }}</UiButton
      >
    </template>
  </UiDialog>
</template>
