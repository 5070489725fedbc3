<script setup lang="ts">
import { connectionColours, ROUND_TRIP_MS } from '@shared/contract/connections';
import { computed, ref, watchEffect } from 'vue';
import { inTurn } from '../../i18n/list';
import { t } from '../../i18n/text';
import UiColourPicker from '../../ui/form/UiColourPicker.vue';
import UiField from '../../ui/form/UiField.vue';
import UiNumberInput from '../../ui/form/UiNumberInput.vue';
import UiPasswordInput from '../../ui/form/UiPasswordInput.vue';
import UiTextArea from '../../ui/form/UiTextArea.vue';
import UiTextInput from '../../ui/form/UiTextInput.vue';
import UiDisclosure from '../../ui/UiDisclosure.vue';
import { useFirstField } from '../../ui/form/first-field';
import { colourOf } from '../../connection/colour';
import { anyInTheOpen, splitEndpoints } from './endpoints';
import {
  bareScheme,
  isWithheld,
  leadElsewhere,
  usesKept,
  usesTls,
  type ConnectionForm,
  type FormField,
} from './form';
import { listedEndpoints } from './pasted/listed';
import { type Pasted, readPasted } from './pasted/pasted';
import type { ImportNote } from './pasted/paste-import';
import TlsFields from './TlsFields.vue';

/** The fields of a connection. Slot `reports`: the test result of each endpoint, below the endpoints. */
const { form, first, errors, secretsKept, defaultName, taken } = defineProps<{
  form: ConnectionForm;
  /** The field that gets the focus. */
  first: 'name' | 'user' | 'password';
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

useFirstField(first);

const colours = connectionColours.map((value) => ({
  value,
  label: t(`connections.colour.${value}`),
  colour: colourOf(value),
}));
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

/** Open as long as there is something in it that matters. It never folds by itself, since the user may be typing in it. */
const isAdvanced = ref(false);
watchEffect(() => (isAdvanced.value ||= usesTls(form) || form.roundTripMs !== ROUND_TRIP_MS.usual));

/** Enough rows to show most connections in full. */
const rows = computed(() => Math.min(8, Math.max(3, form.endpoints.split('\n').length)));

const passwordHint = computed(() => {
  if (form.user.trim() === '') return undefined;
  const hints = [
    usesKept(form) && !isWithheld(form) ? t('connections.form.passwordKept') : '',
    secretsKept ? '' : t('connections.form.passwordInMemory'),
    anyInTheOpen(form.endpoints, bareScheme(form)) ? t('connections.form.inTheOpen') : '',
  ];
  return inTurn(hints.filter(Boolean)) || undefined;
});
</script>

<template>
  <div class="grid grid-cols-2 gap-x-4 gap-y-3.5">
    <UiField v-slot="field" :label="t('connections.form.name')" :error="errors.name">
      <UiTextInput
        ref="name"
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
    <div class="col-span-2 flex flex-col gap-2" @paste="onPaste">
      <UiField
        v-slot="field"
        :label="t('connections.form.endpoints')"
        :hint="t('connections.form.endpointsHint')"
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
      v-slot="field"
      :label="t('connections.form.user')"
      :hint="t('connections.form.userHint')"
      :error="errors.user"
    >
      <UiTextInput
        ref="user"
        v-bind="field"
        :model-value="form.user"
        @update:model-value="(user) => emit('change', { user })"
      />
    </UiField>
    <UiField
      v-slot="field"
      :label="t('connections.form.password')"
      :hint="passwordHint"
      :error="errors.password"
    >
      <UiPasswordInput
        ref="password"
        v-bind="field"
        :placeholder="usesKept(form) ? '••••••••' : ''"
        :model-value="form.password"
        @update:model-value="(password) => emit('change', { password })"
      />
    </UiField>
    <UiDisclosure v-model:open="isAdvanced" class="col-span-2" :label="t('connections.form.advanced')">
      <div class="grid grid-cols-2 gap-x-4 gap-y-3.5">
        <TlsFields
          class="col-span-2"
          :form="form"
          :errors="errors"
          :on="usesTls(form)"
          @change="(part) => emit('change', part)"
        />
        <UiField
          v-slot="field"
          :label="t('connections.form.roundTrip')"
          :hint="t('connections.form.roundTripHint')"
          :error="errors.roundTripMs"
        >
          <UiNumberInput
            v-bind="field"
            :min="ROUND_TRIP_MS.min"
            :max="ROUND_TRIP_MS.max"
            :step="500"
            suffix="ms"
            :model-value="form.roundTripMs"
            @update:model-value="(roundTripMs) => emit('change', { roundTripMs })"
          />
        </UiField>
      </div>
    </UiDisclosure>
  </div>
</template>
