<script setup lang="ts">
import { budgets, defaultOptions, type WatchOptions, watchOptions } from '@shared/contract/watch';
import { computed, ref } from 'vue';
import { t } from '../../i18n/text';
import { choice } from '../../ui/form/choice';
import UiField from '../../ui/form/UiField.vue';
import UiSegmented from '../../ui/form/UiSegmented.vue';
import UiSelect from '../../ui/form/UiSelect.vue';
import UiSwitch from '../../ui/form/UiSwitch.vue';
import UiDisclosure from '../../ui/UiDisclosure.vue';
import { formatNumber, formatBytes } from '../../words/format';

/** The options of a new watch, edited in place. They are folded away while they are the usual ones. */
const form = defineModel<WatchOptions>({ required: true });
const names = ['types', 'withPrevious', 'budget'] as const;
const open = ref(names.some((name) => form.value[name] !== defaultOptions[name]));

const { entries } = watchOptions;
const types = computed(() =>
  choice(form.value, 'types', entries.types.options, (each) => t(`watch.start.types.${each}`)),
);
const budget = computed(() =>
  choice(form.value, 'budget', entries.budget.options, (each) =>
    t('watch.start.budgetOf', {
      n: formatNumber(budgets[each].events),
      size: formatBytes(budgets[each].bytes),
    }),
  ),
);
</script>

<template>
  <UiDisclosure v-model:open="open" :label="t('watch.start.options')">
    <div class="flex flex-col gap-3">
      <UiSegmented v-bind="types" :label="t('watch.changes')" />
      <UiSwitch
        v-model="form.withPrevious"
        :label="t('watch.start.previous')"
        :hint="t('watch.start.previousText')"
      />
      <UiField v-slot="{ id }" :label="t('watch.start.budget')">
        <UiSelect v-bind="budget" :id="id" :label="t('watch.start.budget')" />
      </UiField>
    </div>
  </UiDisclosure>
</template>
