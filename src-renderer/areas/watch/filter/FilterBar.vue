<script setup lang="ts">
import { Funnel, Layers } from '@lucide/vue';
import { computed, useId, useTemplateRef } from 'vue';
import { failureSentence } from '../../../i18n/failure-text';
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiToggle from '../../../ui/buttons/UiToggle.vue';
import { choice } from '../../../ui/form/choice';
import UiField from '../../../ui/form/UiField.vue';
import UiSearchInput from '../../../ui/form/UiSearchInput.vue';
import UiSelect from '../../../ui/form/UiSelect.vue';
import UiPopover from '../../../ui/overlays/UiPopover.vue';
import { conditionWords } from './condition-form';
import ConditionFields from './ConditionFields.vue';
import { changeChoiceNames, useWatchFilter } from './filter';

/** The part of the toolbar that chooses the rows: grouping, the search, and a button that names the rest of the filter. */
const filter = useWatchFilter();
const id = useId();
const searchField = useTemplateRef<{ readonly focus: () => void }>('searchField');
defineExpose({ focusSearch: () => searchField.value?.focus() });

const scopes = computed(() =>
  choice(filter, 'within', ['any', 'key', 'value'], (each) => t(`watch.withinKinds.${each}`)),
);
const changes = computed(() =>
  choice(filter, 'changes', changeChoiceNames, (each) => t(`watch.changeKinds.${each}`)),
);
const words = computed(() =>
  [
    ...(filter.within === 'any' ? [] : [t(`watch.withinKinds.${filter.within}`)]),
    ...(filter.changes === 'all' ? [] : [t(`watch.changeKinds.${filter.changes}`)]),
    ...conditionWords(filter.condition),
  ].join(' · '),
);
const mistake = computed(() => {
  const found = filter.mistake;
  return (
    found && failureSentence({ code: 'ESCAPE_INVALID', data: { position: found.at, found: found.found } })
  );
});
</script>

<template>
  <UiToggle
    v-model="filter.grouped"
    :icon="Layers"
    :label="t('watch.group.label')"
    :hint="t('watch.group.hint')"
  />
  <UiSearchInput
    ref="searchField"
    v-model="filter.typed"
    mono
    class="max-w-56 min-w-32 flex-1"
    :label="t('watch.search')"
    :placeholder="t('watch.searchHint')"
    :invalid="mistake !== null"
    :described-by="mistake === null ? undefined : id"
  />
  <UiPopover :label="t('watch.filter')" side="bottom" align="start">
    <template #trigger>
      <UiButton size="sm" variant="ghost" :icon="Funnel">
        {{ t('watch.filter') }}
        <span v-if="words" class="max-w-48 truncate text-accent">{{ words }}</span>
      </UiButton>
    </template>
    <div class="flex flex-col gap-3 overflow-y-auto p-3">
      <ConditionFields v-model="filter.form">
        <UiField v-slot="field" :label="t('watch.changes')">
          <UiSelect v-bind="changes" :id="field.id" :label="t('watch.changes')" />
        </UiField>
      </ConditionFields>
      <div class="grid grid-cols-2 items-end gap-2">
        <UiField v-slot="field" :label="t('watch.within')">
          <UiSelect v-bind="scopes" :id="field.id" :label="t('watch.within')" />
        </UiField>
        <UiButton class="justify-self-end" @click="filter.clear()">{{
          t('watch.empty.clearFilter')
        }}</UiButton>
      </div>
    </div>
  </UiPopover>
  <p v-if="mistake" :id="id" class="order-last w-full text-xs text-danger" role="alert">{{ mistake }}</p>
</template>
