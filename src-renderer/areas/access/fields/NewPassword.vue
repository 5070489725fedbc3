<script setup lang="ts">
import { Dices } from '@lucide/vue';
import { computed, ref, watch } from 'vue';
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiField from '../../../ui/form/UiField.vue';
import UiPasswordInput from '../../../ui/form/UiPasswordInput.vue';
import { copyAnnounced } from '../../../words/announce';
import { randomPassword } from './password';

/** Asks for a new password twice, or makes one. The model is null until both fields agree on a usable one. */
const { label } = defineProps<{ label: string }>();
const model = defineModel<string | null>({ required: true });
const [first, second] = [ref(''), ref('')];

/** bcrypt reads no more. Newer versions of etcd refuse a longer password, and older ones ignore the rest. */
const MAX_BYTES = 72;
const isTooLong = computed(() => new TextEncoder().encode(first.value).length > MAX_BYTES);
const differs = computed(() => !first.value.startsWith(second.value));
watch(
  () => (first.value !== '' && first.value === second.value && !isTooLong.value ? first.value : null),
  (password) => (model.value = password),
  { immediate: true },
);

function generate(): void {
  first.value = second.value = randomPassword();
  void copyAnnounced(first.value, t('access.password.copied'));
}
</script>

<template>
  <UiField
    v-slot="field"
    :label="label"
    :hint="t('access.password.keep')"
    :error="isTooLong ? t('access.password.tooLong', { max: MAX_BYTES }) : null"
  >
    <UiPasswordInput v-bind="field" v-model="first" />
  </UiField>
  <UiField
    v-slot="field"
    :label="t('access.password.again')"
    :error="differs ? t('access.password.differs') : null"
  >
    <div class="flex items-center gap-2">
      <div class="min-w-0 flex-1"><UiPasswordInput v-bind="field" v-model="second" /></div>
      <UiButton :icon="Dices" @click="generate">{{ t('access.password.generate') }}</UiButton>
    </div>
  </UiField>
</template>
