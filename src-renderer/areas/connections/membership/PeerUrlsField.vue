<script setup lang="ts">
import { t } from '../../../i18n/text';
import UiField from '../../../ui/form/UiField.vue';
import UiTextInput from '../../../ui/form/UiTextInput.vue';
import { peerUrlsIn } from './peer-urls';

/** Asks for a member's peer URLs. `isChecked`: the user has tried to submit, so a mistake is shown. */
const { isChecked } = defineProps<{ isChecked: boolean }>();
const text = defineModel<string>({ required: true });
</script>

<template>
  <UiField
    v-slot="field"
    :label="t('membership.field.peerUrls')"
    :hint="t('membership.field.peerUrlsHint')"
    :error="isChecked && !peerUrlsIn(text) ? t('membership.field.peerUrlsInvalid') : null"
  >
    <UiTextInput v-bind="field" v-model="text" mono />
  </UiField>
</template>
