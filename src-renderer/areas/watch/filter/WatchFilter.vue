<script setup lang="ts">
import { Layers } from '@lucide/vue';
import { computed, useTemplateRef } from 'vue';
import { t } from '../../../i18n/text';
import { conditionWords } from '../../../lists/log/condition-form';
import ConditionFields from '../../../lists/log/ConditionFields.vue';
import FilterBar from '../../../lists/log/FilterBar.vue';
import UiToggle from '../../../ui/buttons/UiToggle.vue';
import { choice } from '../../../ui/form/choice';
import UiField from '../../../ui/form/UiField.vue';
import UiSelect from '../../../ui/form/UiSelect.vue';
import { changeChoiceNames, useWatchFilter } from './filter';

/** The part of the toolbar that chooses the rows: grouping, the search, and a button that names the rest of the filter. */
const filter = useWatchFilter();
const bar = useTemplateRef<{ readonly focusSearch: () => void }>('bar');
defineExpose({ focusSearch: () => bar.value?.focusSearch() });

const scopes = computed(() =>
  choice(filter, 'within', ['any', 'key', 'value'], (each) => t(`watch.withinKinds.${each}`)),
);
const changes = computed(() =>
  choice(filter, 'changes', changeChoiceNames, (each) => t(`watch.changeKinds.${each}`)),
);
const words = computed(() => [
  ...(filter.within === 'any' ? [] : [t(`watch.withinKinds.${filter.within}`)]),
  ...(filter.changes === 'all' ? [] : [t(`watch.changeKinds.${filter.changes}`)]),
  ...conditionWords(filter.condition),
]);
</script>

<template>
  <UiToggle
    v-model="filter.grouped"
    :icon="Layers"
    :label="t('watch.group.label')"
    :hint="t('watch.group.hint')"
  />
  <FilterBar
    ref="bar"
    v-model="filter.typed"
    :label="t('watch.search')"
    :placeholder="t('watch.searchHint')"
    :mistake="filter.mistake"
    :words="words"
    @clear="filter.clear()"
  >
    <ConditionFields v-model="filter.form">
      <UiField v-slot="field" :label="t('watch.changes')">
        <UiSelect v-bind="changes" :id="field.id" :label="t('watch.changes')" />
      </UiField>
    </ConditionFields>
    <template #last>
      <UiField v-slot="field" :label="t('watch.within')">
        <UiSelect v-bind="scopes" :id="field.id" :label="t('watch.within')" />
      </UiField>
    </template>
  </FilterBar>
</template>
