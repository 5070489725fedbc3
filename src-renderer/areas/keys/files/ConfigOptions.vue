<script setup lang="ts">
import { type FormatOptions, type ImportFormat, MAX_SEPARATOR } from '@shared/contract/key-formats';
import { computed } from 'vue';
import { t } from '../../../i18n/text';
import UiField from '../../../ui/form/UiField.vue';
import UiSelect from '../../../ui/form/UiSelect.vue';
import UiSwitch from '../../../ui/form/UiSwitch.vue';
import UiTextInput from '../../../ui/form/UiTextInput.vue';

/** How the names of a configuration file become keys. */
const { format } = defineProps<{ format: ImportFormat }>();
const options = defineModel<FormatOptions>({ required: true });
const isNested = computed(() => format === 'yaml' || format === 'json');

const depths = computed(() => [
  { value: '', label: t('transfer.options.everyLeaf') },
  ...[1, 2, 3, 4].map((n) => ({ value: String(n), label: t('transfer.options.levels', { n }, n) })),
  { value: '0', label: t('transfer.options.oneValue') },
]);

function change(changed: FormatOptions): void {
  options.value = { ...options.value, ...changed };
}
</script>

<template>
  <div class="flex flex-col gap-3">
    <div class="grid grid-cols-[1fr_6rem] items-end gap-3">
      <UiField v-if="isNested" v-slot="{ id }" :label="t('transfer.options.depth')">
        <UiSelect
          :id="id"
          :model-value="String(options.depth ?? '')"
          :options="depths"
          :label="t('transfer.options.depth')"
          @update:model-value="change({ depth: $event === '' ? undefined : Number($event) })"
        />
      </UiField>
      <UiSwitch
        v-else
        class="pb-1"
        :model-value="options.split ?? false"
        :label="t(format === 'env' ? 'transfer.options.splitEnv' : 'transfer.options.splitProperties')"
        @update:model-value="change({ split: $event })"
      />
      <UiField v-slot="field" :label="t('transfer.options.separator')">
        <UiTextInput
          v-bind="field"
          :model-value="options.separator ?? ''"
          mono
          placeholder="/"
          :maxlength="MAX_SEPARATOR"
          @update:model-value="change({ separator: $event === '' ? undefined : $event })"
        />
      </UiField>
    </div>
    <template v-if="isNested">
      <UiSwitch
        :model-value="options.lists === 'json'"
        :label="t('transfer.options.lists')"
        @update:model-value="change({ lists: $event ? 'json' : 'keys' })"
      />
      <UiSwitch
        :model-value="options.empty === 'value'"
        :label="t('transfer.options.empty')"
        @update:model-value="change({ empty: $event ? 'value' : 'skip' })"
      />
    </template>
  </div>
</template>
