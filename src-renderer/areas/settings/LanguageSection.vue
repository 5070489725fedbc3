<script setup lang="ts">
import { languageNames, languages } from '@shared/language';
import { computed } from 'vue';
import { t } from '../../i18n/text';
import { useSettings } from '../../settings/settings';
import UiSegmented from '../../ui/form/UiSegmented.vue';
import SettingsSection from './SettingsSection.vue';

const settings = useSettings();
const options = computed(() => [
  { value: 'system', label: t('settings.language.system') },
  ...languages.map((value) => ({ value, label: languageNames[value] })),
]);
const language = computed({
  get: () => settings.state?.language ?? 'system',
  set: (value: string) =>
    void settings.update({ language: languages.find((each) => each === value) ?? 'system' }),
});
</script>

<template>
  <SettingsSection :title="t('settings.language.title')">
    <UiSegmented v-model="language" :options="options" :label="t('settings.language.title')" />
  </SettingsSection>
</template>
