<script setup lang="ts">
import { computed, ref, shallowRef, useId, watch } from 'vue';
import { clusterName } from '@shared/contract/local';
import * as v from 'valibot';
import { failureSentence } from '../../i18n/failure-text';
import { t } from '../../i18n/text';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiDialog from '../../ui/overlays/UiDialog.vue';
import UiDialogCancel from '../../ui/overlays/UiDialogCancel.vue';
import UiField from '../../ui/form/UiField.vue';
import UiTextInput from '../../ui/form/UiTextInput.vue';
import { useFirstField } from '../../ui/form/first-field';
import type { Outcome } from '../../rpc/outcome';

/**
 * Asks for the name of a cluster: a new name, or the name of a copy. A refused name stays in the field for
 * correction.
 */
const { title, description, label, submit, suggestion, send } = defineProps<{
  title: string;
  description: string | undefined;
  label: string;
  submit: string;
  suggestion: string;
  /** Runs the action with the name. */
  send: (name: string) => Promise<Outcome<unknown>>;
}>();
const open = defineModel<boolean>('open', { required: true });
const form = useId();

useFirstField();

const name = ref('');
const busy = ref(false);
const failed = shallowRef<{ readonly name: string; readonly text: string } | null>(null);
watch(
  open,
  (now) => {
    if (!now) return;
    name.value = suggestion;
    failed.value = null;
  },
  { immediate: true },
);
// Another window may rename the cluster meanwhile: what nobody typed must not undo that.
watch(
  () => suggestion,
  (now, before) => {
    if (name.value === before) name.value = now;
  },
);

const valid = computed(() => v.is(clusterName, name.value));
const error = computed(() => {
  if (failed.value?.name === name.value) return failed.value.text;
  if (valid.value || name.value === '') return null;
  return t(/[/\\]/.test(name.value) ? 'local.create.nameSigns' : 'local.create.nameEmpty');
});

async function confirm(): Promise<void> {
  if (!valid.value || busy.value) return;
  busy.value = true;
  const outcome = await send(name.value.trim());
  busy.value = false;
  if (outcome.ok) open.value = false;
  else if (outcome.error !== null) failed.value = { name: name.value, text: failureSentence(outcome.error) };
}
</script>

<template>
  <UiDialog v-model:open="open" :title="title" :description="description" size="sm">
    <form :id="form" @submit.prevent="confirm">
      <UiField v-slot="field" :label="label" :error="error">
        <UiTextInput ref="first" v-bind="field" v-model="name" />
      </UiField>
    </form>
    <template #footer>
      <UiDialogCancel :sent="busy" @leave="open = false" />
      <UiButton variant="primary" type="submit" :form="form" :busy="busy" :disabled="!valid">{{
        submit
      }}</UiButton>
    </template>
  </UiDialog>
</template>
