<script setup lang="ts">
import { isMirror } from '@shared/contract/settings';
import { computed, ref } from 'vue';
import { failureSentence } from '../../i18n/failure-text';
import { t } from '../../i18n/text';
import { useSettings } from '../../settings/settings';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiField from '../../ui/form/UiField.vue';
import UiTextInput from '../../ui/form/UiTextInput.vue';

/** Where etcd is downloaded from. An empty field stands for the project's own page. */
const settings = useSettings();

const saved = computed(() => settings.state?.mirror ?? '');
/** null until the user types. */
const typed = ref<string | null>(null);
const text = computed({
  get: () => typed.value ?? saved.value,
  set: (value: string) => (typed.value = value),
});
const mirror = computed(() => text.value.trim());

/** An address is judged when it is saved, because it is invalid for as long as it is half typed. */
const submitted = ref<string | null>(null);
const error = computed(() => {
  if (submitted.value !== mirror.value) return null;
  if (!isMirror(mirror.value)) return t('toolchain.mirror.invalid');
  const refused = settings.refused;
  return refused && 'mirror' in refused.change ? failureSentence(refused.error) : null;
});

async function save(): Promise<void> {
  submitted.value = mirror.value;
  if (isMirror(mirror.value) && (await settings.update({ mirror: mirror.value }))) typed.value = null;
}
</script>

<template>
  <form @submit.prevent="save">
    <UiField
      v-slot="{ id, describedBy, invalid }"
      :label="t('toolchain.mirror.label')"
      :hint="t('toolchain.mirror.hint')"
      :error="error"
    >
      <div class="flex gap-2">
        <UiTextInput
          :id="id"
          v-model="text"
          mono
          :placeholder="t('toolchain.mirror.placeholder')"
          :invalid="invalid"
          :described-by="describedBy"
        />
        <UiButton type="submit" :disabled="mirror === saved">{{ t('toolchain.mirror.save') }}</UiButton>
      </div>
    </UiField>
  </form>
</template>
