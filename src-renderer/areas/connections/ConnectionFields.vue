<script setup lang="ts">
import { connectionColours } from '@shared/contract/connections';
import { computed, onMounted, ref, useTemplateRef, watchEffect } from 'vue';
import { formatList, inTurn } from '../../i18n/list';
import { t } from '../../i18n/text';
import UiColourPicker from '../../ui/form/UiColourPicker.vue';
import UiField from '../../ui/form/UiField.vue';
import UiPasswordInput from '../../ui/form/UiPasswordInput.vue';
import UiTextArea from '../../ui/form/UiTextArea.vue';
import UiTextInput from '../../ui/form/UiTextInput.vue';
import { colourOf } from '../../connection/colour';
import { anyInTheOpen, splitEndpoints } from './endpoints';
import {
  bareScheme,
  isWithheld,
  leadElsewhere,
  passwordRecipients,
  usesKept,
  type ConnectionForm,
  type FormField,
} from './form';
import { listedEndpoints } from './pasted/listed';
import { type Pasted, readPasted } from './pasted/pasted';
import type { ImportNote } from './pasted/paste-import';
import AdvancedFields from './AdvancedFields.vue';
import ReachFields from './ReachFields.vue';

/** The fields of a connection. Slot `reports`: the test result of each endpoint, below the endpoints. */
const { form, first, errors, secretsKept, defaultName, taken } = defineProps<{
  form: ConnectionForm;
  /** The field that gets the focus. */
  first: FormField;
  /** The name of a connection whose name is empty; null while it is not known. */
  defaultName: string | null;
  /** What was taken from a paste or a drop. */
  taken: readonly ImportNote[];
  errors: Readonly<Partial<Record<FormField, string>>>;
  /** Whether passwords are kept after the engine ends. */
  secretsKept: boolean;
}>();
const emit = defineEmits<{
  change: [part: Partial<ConnectionForm>];
  /** The user has left a field, so its mistake may be shown. */
  left: [field: FormField];
  pasted: [pasted: Pasted];
}>();

const fields = useTemplateRef<HTMLElement>('fields');
onMounted(() => {
  const input = fields.value?.querySelector<HTMLInputElement>(`[data-field="${first}"] input`);
  input?.focus();
  input?.select();
});

const colours = computed(() =>
  connectionColours.map((value) => ({
    value,
    label: t(`connections.colour.${value}`),
    colour: colourOf(value),
  })),
);
function chooseColour(name: string): void {
  const colour = connectionColours.find((each) => each === name);
  if (colour) emit('change', { colour });
}

function onPaste(event: ClipboardEvent): void {
  const text = event.clipboardData?.getData('text') ?? '';
  const pasted = readPasted(text);
  if (pasted) emit('pasted', pasted);
  else if (!pasteList(event.target, text)) return;
  event.preventDefault();
}
/** Puts the endpoints that the text lists where it would be pasted. Whether it lists any. */
function pasteList(field: EventTarget | null, text: string): boolean {
  const listed = listedEndpoints(text);
  if (leadElsewhere(form, listed ?? splitEndpoints(text))) emit('change', { isElsewhere: true });
  // The browser can undo what it pastes itself.
  const isPlain = listed?.join() === splitEndpoints(text).join();
  if (!listed || isPlain || !(field instanceof HTMLTextAreaElement)) return false;
  field.setRangeText(listed.join('\n'), field.selectionStart, field.selectionEnd, 'end');
  emit('change', { endpoints: field.value });
  return true;
}

/** Enough rows to show most connections in full. */
const rows = computed(() =>
  Math.min(8, Math.max(form.route.kind === 'direct' ? 3 : 2, form.endpoints.split('\n').length)),
);

/** The etcd of Kubernetes has no users. Once the fields are in view they stay, since the user may be typing in them. */
const needsUser = ref(false);
watchEffect(() => (needsUser.value ||= form.user !== '' || form.password !== '' || 'user' in errors));

const endpointsHint = computed(() => {
  if (form.route.kind === 'direct') return t('connections.form.endpointsHint');
  return t(form.route.kind === 'kubectl' ? 'routes.endpointsHint.pod' : 'routes.endpointsHint.far');
});

const passwordHint = computed(() => {
  if (form.user.trim() === '') return undefined;
  const recipients = passwordRecipients(form);
  const kept =
    recipients.length > 0
      ? t('connections.form.passwordGoesTo', { endpoints: formatList(recipients) })
      : t('connections.form.passwordKept');
  const hints = [
    usesKept(form) && !isWithheld(form) ? kept : '',
    secretsKept ? '' : t('connections.form.passwordInMemory'),
    anyInTheOpen(form.endpoints, bareScheme(form)) ? t('connections.form.inTheOpen') : '',
  ];
  return inTurn(hints.filter(Boolean)) || undefined;
});
</script>

<template>
  <div ref="fields" class="grid grid-cols-2 gap-x-4 gap-y-3.5">
    <UiField v-slot="field" data-field="name" :label="t('connections.form.name')" :error="errors.name">
      <UiTextInput
        v-bind="field"
        :placeholder="defaultName ?? t('connections.form.namePlaceholder')"
        :model-value="form.name"
        @update:model-value="(name) => emit('change', { name })"
      />
    </UiField>
    <div class="flex flex-col gap-1">
      <span class="text-sm font-medium text-ink-muted" aria-hidden="true">{{
        t('connections.form.colour')
      }}</span>
      <UiColourPicker
        :label="t('connections.form.colour')"
        :options="colours"
        :model-value="form.colour"
        @update:model-value="chooseColour"
      />
    </div>
    <ReachFields
      :form="form"
      :errors="errors"
      :secrets-kept="secretsKept"
      @change="(part) => emit('change', part)"
    />
    <div class="col-span-2 flex flex-col gap-2" @paste="onPaste">
      <UiField
        v-slot="field"
        :label="t('connections.form.endpoints')"
        :hint="endpointsHint"
        :error="errors.endpoints"
      >
        <UiTextArea
          v-bind="field"
          mono
          :rows="rows"
          :placeholder="t('connections.form.endpointsPlaceholder')"
          :model-value="form.endpoints"
          @update:model-value="(endpoints) => emit('change', { endpoints })"
          @focusout="emit('left', 'endpoints')"
        />
      </UiField>
      <div class="flex flex-col gap-1 text-xs empty:hidden" role="status">
        <p v-for="line in taken" :key="line.text" :class="line.tone === 'ok' ? 'text-ok' : 'text-warn'">
          {{ line.text }}
        </p>
      </div>
      <slot name="reports" />
    </div>
    <UiField
      v-if="needsUser || !form.route.preset"
      v-slot="field"
      data-field="user"
      :label="t('connections.form.user')"
      :hint="t('connections.form.userHint')"
      :error="errors.user"
    >
      <UiTextInput
        v-bind="field"
        :model-value="form.user"
        @update:model-value="(user) => emit('change', { user })"
      />
    </UiField>
    <UiField
      v-if="needsUser || !form.route.preset"
      v-slot="field"
      data-field="password"
      :label="t('connections.form.password')"
      :hint="passwordHint"
      :error="errors.password"
    >
      <UiPasswordInput
        v-bind="field"
        :placeholder="usesKept(form) ? '••••••••' : ''"
        :model-value="form.password"
        @update:model-value="(password) => emit('change', { password })"
      />
    </UiField>
    <AdvancedFields
      class="col-span-2"
      :form="form"
      :errors="errors"
      @change="(part) => emit('change', part)"
    />
  </div>
</template>
