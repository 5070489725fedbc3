<script setup lang="ts">
import { computed, ref, watch } from 'vue';
import { spoken } from '../../i18n/language';
import { t } from '../../i18n/text';
import type { TypedNumber } from '../../ui/form/typed-number';
import UiField from '../../ui/form/UiField.vue';
import UiNumberInput from '../../ui/form/UiNumberInput.vue';
import { formatNumber } from '../../words/format';
import { isRefresh, MAX_REFRESH_MS, MIN_REFRESH_MS } from './refresh';
import { useSettings } from '../../settings/settings';
import SettingsSection from './SettingsSection.vue';
const settings = useSettings();
const typed = ref<TypedNumber>(null);
watch(
  () => settings.state?.refreshMs,
  (ms) => (typed.value = ms ?? null),
  { immediate: true },
);
const error = computed(() =>
  typed.value === null && settings.state === null
    ? null
    : isRefresh(typed.value)
      ? null
      : t('settings.refresh.invalid', {
          min: formatNumber(MIN_REFRESH_MS),
          max: formatNumber(MAX_REFRESH_MS),
        }),
);

/** Saves the input when it is valid; otherwise leaves it for correction. */
function save(): void {
  if (isRefresh(typed.value)) void settings.update({ refreshMs: typed.value });
}
</script>

<template>
  <SettingsSection :title="t('settings.refresh.title')" :text="t('settings.refresh.text')">
    <UiField
      v-slot="{ id, describedBy, invalid }"
      class="max-w-56"
      :label="t('settings.refresh.label')"
      :error="error"
    >
      <UiNumberInput
        :id="id"
        v-model="typed"
        :min="MIN_REFRESH_MS"
        :max="MAX_REFRESH_MS"
        :step="250"
        :suffix="spoken().units.ms"
        :invalid="invalid"
        :described-by="describedBy"
        @change="save"
      />
    </UiField>
  </SettingsSection>
</template>
