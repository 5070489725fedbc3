<script setup lang="ts">
import type { Client } from '@shared/contract/clients';
import { computed, useTemplateRef } from 'vue';
import { useConnection } from '../../../connection/current';
import { t } from '../../../i18n/text';
import { conditionWords } from '../../../lists/log/condition-form';
import ConditionFields from '../../../lists/log/ConditionFields.vue';
import FilterBar from '../../../lists/log/FilterBar.vue';
import { choice } from '../../../ui/form/choice';
import UiField from '../../../ui/form/UiField.vue';
import UiSelect from '../../../ui/form/UiSelect.vue';
import UiSwitch from '../../../ui/form/UiSwitch.vue';
import { processText } from '../state/client-text';
import { callKinds, useClientsView } from '../state/store';

/** The part of the toolbar that chooses the calls. */
const { clients } = defineProps<{ clients: readonly Client[] }>();
const connection = useConnection();
const view = useClientsView();
const bar = useTemplateRef<{ readonly focusSearch: () => void }>('bar');
defineExpose({ focusSearch: () => bar.value?.focusSearch() });

/** The chosen client may have left the table, while its calls are still in the log. */
function nameOf(id: string): string {
  if (id === '') return t('clients.log.allClients');
  const client = clients.find((each) => each.id === id);
  return client ? processText(client.process) : t('clients.log.formerClient');
}
const choices = computed(() => [...new Set(['', ...clients.map(({ id }) => id), view.client])]);
const ofClient = computed(() => choice(view, 'client', choices.value, nameOf));
const members = computed(() => ['', ...(connection.cluster?.nodes.map(({ name }) => name) ?? [])]);
const ofMember = computed(() =>
  choice(view, 'member', members.value, (name) => name || t('clients.log.allMembers')),
);
const ofKind = computed(() => choice(view, 'kind', callKinds, (each) => t(`clients.log.kinds.${each}`)));
const words = computed(() => [
  ...(view.client === '' ? [] : [nameOf(view.client)]),
  ...(view.member === '' ? [] : [view.member]),
  ...(view.kind === 'all' ? [] : [t(`clients.log.kinds.${view.kind}`)]),
  ...(view.onlyFailed ? [t('clients.log.onlyFailed')] : []),
  ...conditionWords(view.condition),
]);
</script>

<template>
  <FilterBar
    ref="bar"
    v-model="view.typed"
    :label="t('clients.log.search')"
    :placeholder="t('clients.log.searchHint')"
    :mistake="view.mistake"
    :words="words"
    @clear="view.clearFilter()"
  >
    <ConditionFields v-model="view.form" without-value>
      <UiField v-slot="field" :label="t('clients.log.kind')">
        <UiSelect v-bind="ofKind" :id="field.id" :label="t('clients.log.kind')" />
      </UiField>
    </ConditionFields>
    <div class="grid grid-cols-2 items-start gap-2">
      <UiField v-slot="field" :label="t('clients.log.column.client')">
        <UiSelect v-bind="ofClient" :id="field.id" :label="t('clients.log.column.client')" />
      </UiField>
      <UiField v-slot="field" :label="t('clients.log.column.member')">
        <UiSelect v-bind="ofMember" :id="field.id" :label="t('clients.log.column.member')" />
      </UiField>
    </div>
    <template #last>
      <UiSwitch v-model="view.onlyFailed" class="self-center" :label="t('clients.log.onlyFailed')" />
    </template>
  </FilterBar>
</template>
