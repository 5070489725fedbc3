<script setup lang="ts">
import { type Accounts, ROOT } from '@shared/contract/access';
import { computed, ref } from 'vue';
import { t } from '../../../i18n/text';
import UiCombobox from '../../../ui/form/UiCombobox.vue';
import UiField from '../../../ui/form/UiField.vue';
import { permissionsText } from '../accounts/words';

/** Asks for a role that exists. The model is its name, '' while nothing is typed, and null for any other text. */
const {
  accounts,
  label,
  without = [],
} = defineProps<{
  accounts: Accounts;
  label: string;
  /** The roles not to offer. */
  without?: readonly string[];
}>();
const model = defineModel<string | null>({ required: true });
const typed = ref('');
const search = ref<string | null>(null);

/** etcd grants the role root even if nobody added it. */
const offered = computed(() =>
  [...accounts.roles.filter(({ name }) => name !== ROOT), { name: ROOT, permissions: [] }].filter(
    ({ name }) => !without.includes(name),
  ),
);
const MAX_OPTIONS = 50;
const matches = computed(() => {
  const sought = search.value?.toLowerCase() ?? '';
  return offered.value.filter(({ name }) => name.toLowerCase().includes(sought));
});
const options = computed(() =>
  matches.value
    .slice(0, MAX_OPTIONS)
    .map((role) => ({ value: role.name, label: role.name, hint: permissionsText(role) })),
);
const chosen = computed(() => offered.value.find(({ name }) => name === typed.value));

function type(text: string): void {
  typed.value = text;
  model.value = text === '' || chosen.value ? text : null;
}
</script>

<template>
  <UiField
    v-slot="field"
    :label="label"
    :hint="chosen && permissionsText(chosen)"
    :error="model === null && search === null ? t('access.grant.unknown') : null"
  >
    <UiCombobox
      v-bind="field"
      :model-value="typed"
      :options="options"
      :list-label="t('access.role.list')"
      :note="matches.length > options.length ? t('access.grant.more') : null"
      @update:model-value="type"
      @choose="type"
      @search="(text) => (search = text)"
    />
  </UiField>
</template>
