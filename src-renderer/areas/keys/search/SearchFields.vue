<script setup lang="ts">
import { CaseSensitive, ListFilter, Star, X } from '@lucide/vue';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { searchBounds, searchModes, type SearchQuery, searchTargets } from '@shared/contract/search';
import { computed, ref, shallowRef, useTemplateRef } from 'vue';
import KeyInput from '../../../connection/KeyInput.vue';
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiIconButton from '../../../ui/buttons/UiIconButton.vue';
import { choice } from '../../../ui/form/choice';
import UiField from '../../../ui/form/UiField.vue';
import UiNumberInput from '../../../ui/form/UiNumberInput.vue';
import UiSegmented from '../../../ui/form/UiSegmented.vue';
import UiSelect from '../../../ui/form/UiSelect.vue';
import UiTextInput from '../../../ui/form/UiTextInput.vue';
import { leaseChoices, mistakesOf, queryOf, useSearches } from './queries/search';
import SaveSearch from './SaveSearch.vue';

/** What to search for. Nothing is searched before Enter, because values cost the cluster a read of all of them. */
const { connection } = defineProps<{ connection: ConnectionRef }>();
const emit = defineEmits<{ close: []; results: [] }>();
const search = useSearches().of(connection);
const { form } = search;
const text = useTemplateRef<{ readonly focus: () => void; readonly select: () => void }>('text');

const modes = computed(() => choice(form, 'mode', searchModes, (each) => t(`search.modes.${each}`)));
const targets = computed(() => choice(form, 'target', searchTargets, (each) => t(`search.targets.${each}`)));
const leases = computed(() => choice(form, 'lease', leaseChoices, (each) => t(`search.leases.${each}`)));
const mistakes = computed(() => mistakesOf(form));
const filters = computed(
  () => searchBounds.filter((name) => form[name] !== null).length + Number(form.lease !== 'any'),
);
const showsFilters = ref(false);
const saving = shallowRef<SearchQuery | null>(null);

function submit(): void {
  showsFilters.value ||= [...mistakes.value.keys()].some((name) => name !== 'text');
  search.run();
}
defineExpose({
  focus() {
    text.value?.focus();
    text.value?.select();
  },
});
</script>

<template>
  <form class="flex shrink-0 flex-col gap-1.5 p-1.5" novalidate @submit.prevent="submit">
    <div class="flex flex-wrap items-center gap-1.5">
      <UiTextInput
        ref="text"
        v-model="form.text"
        mono
        class="min-w-32 flex-1"
        :label="t('search.text')"
        :placeholder="t(`search.examples.${form.mode}`)"
        :invalid="mistakes.has('text')"
        @keydown.down.prevent="emit('results')"
        @keydown.esc="emit('close')"
      />
      <div class="w-30"><UiSelect v-bind="modes" class="w-full" :label="t('search.mode')" /></div>
      <UiIconButton
        :icon="CaseSensitive"
        :label="t('search.matchCase')"
        :pressed="form.matchCase"
        @click="form.matchCase = !form.matchCase"
      />
      <UiButton type="submit" variant="primary">{{ t('search.submit') }}</UiButton>
      <UiIconButton :icon="X" :label="t('search.close')" @click="emit('close')" />
    </div>
    <div class="flex flex-wrap items-center gap-1.5">
      <UiSegmented v-bind="targets" :label="t('search.target')" />
      <div class="min-w-32 flex-1">
        <KeyInput
          v-model="form.scope"
          below
          :connection="connection"
          :label="t('search.scope')"
          :placeholder="t('search.scopeHint')"
        />
      </div>
      <UiButton :icon="ListFilter" :aria-expanded="showsFilters" @click="showsFilters = !showsFilters">
        {{ filters > 0 ? t('search.filtersSet', { n: filters }) : t('search.filters') }}
      </UiButton>
      <UiIconButton
        :icon="Star"
        :label="t('search.save.open')"
        :disabled="mistakes.size > 0"
        @click="saving = queryOf(form)"
      />
    </div>
    <p v-if="mistakes.has('text')" class="text-xs text-danger" role="alert">{{ mistakes.get('text') }}</p>
    <div v-if="showsFilters" class="grid grid-cols-[repeat(auto-fill,minmax(140px,1fr))] gap-1.5 pb-1">
      <UiField
        v-for="name in searchBounds"
        :key="name"
        v-slot="field"
        :label="t(`search.bounds.${name}`)"
        :error="mistakes.get(name)"
      >
        <UiNumberInput
          v-bind="field"
          v-model="form[name]"
          :min="0"
          :suffix="name === 'minutes' ? t('search.minutes') : undefined"
        />
      </UiField>
      <UiField v-slot="{ id }" :label="t('search.lease')">
        <UiSelect v-bind="leases" :id="id" :label="t('search.lease')" />
      </UiField>
      <UiField
        v-if="form.lease === 'one'"
        v-slot="field"
        :label="t('search.leaseId')"
        :error="mistakes.get('leaseId')"
      >
        <UiTextInput v-bind="field" v-model="form.leaseId" mono />
      </UiField>
    </div>
    <SaveSearch v-if="saving" :connection="connection" :query="saving" @close="saving = null" />
  </form>
</template>
