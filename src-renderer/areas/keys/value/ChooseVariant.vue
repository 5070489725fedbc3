<script setup lang="ts">
import type { EncodedOption } from '@shared/contract/values';
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';

/** Asks for the variant of base64 when the stored value does not show it and the saved bytes depend on it. */
const { options } = defineProps<{ options: readonly EncodedOption[] }>();
const emit = defineEmits<{ answer: [chosen: EncodedOption | null] }>();

const labelOf = ({ variants }: EncodedOption) =>
  variants.map((variant) => t(`values.variant.names.${variant}`)).join(' › ');
</script>

<template>
  <UiDialog
    open
    size="sm"
    :title="t('values.variant.title')"
    :description="t('values.variant.text')"
    @update:open="emit('answer', null)"
  >
    <div class="flex flex-col gap-2">
      <UiButton v-for="(option, at) in options" :key="at" @click="emit('answer', option)">
        {{ labelOf(option) }}
      </UiButton>
    </div>
    <template #footer>
      <UiButton @click="emit('answer', null)">{{ t('keys.conflict.edit') }}</UiButton>
    </template>
  </UiDialog>
</template>
