<script setup lang="ts">
import UiField from '../../../ui/form/UiField.vue';
import UiPasswordInput from '../../../ui/form/UiPasswordInput.vue';

/** A password or a passphrase. While it is empty, the saved one applies, which the window never has. */
const { label, isSaved, placeholder, error } = defineProps<{
  label: string;
  isSaved: boolean;
  /** Shown while none is saved. */
  placeholder?: string | undefined;
  error?: string | undefined;
}>();
const secret = defineModel<string>({ required: true });
</script>

<template>
  <UiField v-slot="field" :label="label" :error="error">
    <UiPasswordInput v-bind="field" v-model="secret" :placeholder="isSaved ? '••••••••' : placeholder" />
  </UiField>
</template>
