<script setup lang="ts">
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { computed, ref, useId } from 'vue';
import ClusterLine from '../../../connection/ClusterLine.vue';
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiField from '../../../ui/form/UiField.vue';
import UiTextInput from '../../../ui/form/UiTextInput.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';

/** Asks for a word before a value of Kubernetes is overwritten. The slot shows what changes. */
const { word } = defineProps<{ connection: ConnectionRef; word: string }>();
const emit = defineEmits<{ answer: [isConfirmed: boolean] }>();
const form = useId();
const typed = ref('');
const isConfirmed = computed(() => typed.value.trim() === word);
</script>

<template>
  <UiDialog
    open
    size="lg"
    :title="t('values.confirm.title')"
    :description="t('values.confirm.text')"
    @update:open="emit('answer', false)"
  >
    <form :id="form" class="flex flex-col gap-3" @submit.prevent="isConfirmed && emit('answer', true)">
      <ClusterLine :connection="connection" />
      <UiField v-slot="field" :label="t('values.confirm.type', { word })">
        <UiTextInput v-bind="field" v-model="typed" mono />
      </UiField>
      <slot />
    </form>
    <template #footer>
      <UiButton @click="emit('answer', false)">{{ t('ui.cancel') }}</UiButton>
      <UiButton variant="danger" type="submit" :form="form" :disabled="!isConfirmed">
        {{ t('values.confirm.submit') }}
      </UiButton>
    </template>
  </UiDialog>
</template>
