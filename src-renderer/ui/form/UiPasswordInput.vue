<script setup lang="ts">
import { Eye, EyeOff } from '@lucide/vue';
import { ref, useTemplateRef } from 'vue';
import { t } from '../../i18n/text';
import UiIconButton from '../buttons/UiIconButton.vue';

/** A secret: hidden until the user chooses to show it. */
const { id, placeholder, invalid, disabled, describedBy } = defineProps<{
  id?: string | undefined;
  placeholder?: string | undefined;
  invalid?: boolean | undefined;
  disabled?: boolean | undefined;
  describedBy?: string | undefined;
}>();
const model = defineModel<string>({ required: true });
const revealed = ref(false);
const input = useTemplateRef<HTMLInputElement>('input');
defineExpose({ focus: () => input.value?.focus(), select: () => input.value?.select() });
</script>

<template>
  <div class="relative">
    <!-- Not a login of this page: `new-password` stops the browser from filling in its saved passwords. -->
    <input
      :id="id"
      ref="input"
      v-model="model"
      :type="revealed ? 'text' : 'password'"
      class="field pr-8"
      :placeholder="placeholder"
      :disabled="disabled"
      :aria-invalid="invalid || undefined"
      :aria-describedby="describedBy"
      autocomplete="new-password"
      autocapitalize="off"
      spellcheck="false"
    />
    <UiIconButton
      class="absolute top-0.5 right-0.5"
      size="sm"
      :icon="revealed ? EyeOff : Eye"
      :label="t('ui.reveal')"
      :pressed="revealed"
      :disabled="disabled"
      @click="revealed = !revealed"
    />
  </div>
</template>
