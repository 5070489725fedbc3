<script setup lang="ts">
import { CaseSensitive, ChevronDown, ChevronUp, Regex, WholeWord, X } from '@lucide/vue';
import { computed } from 'vue';
import { inTurn } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import UiButton from '../../buttons/UiButton.vue';
import UiIconButton from '../../buttons/UiIconButton.vue';
import UiTextInput from '../../form/UiTextInput.vue';
import type { Search } from './search';

/** The fields and buttons of an editor's search. */
const { search, readonly } = defineProps<{ search: Search; readonly: boolean }>();
const emit = defineEmits<{ close: [] }>();
const { query, replacement, note, replaced } = search;

const status = computed(() => {
  const count = replaced.value;
  const done = count > 0 ? t('ui.find.replaced', {}, count) : '';
  // After a replacement, "No matches." would read as a failure.
  if (note.value === null || (done && note.value === 'none')) return done;
  return inTurn([done, t(`ui.find.notes.${note.value}`)]);
});

const switches = [
  { name: 'matchCase', icon: CaseSensitive },
  { name: 'byWord', icon: WholeWord },
  { name: 'regexp', icon: Regex },
] as const;
</script>

<template>
  <div role="search" :aria-label="t('ui.find.label')" class="relative flex flex-col gap-1 p-1.5 pr-9">
    <div class="flex flex-wrap items-center gap-1">
      <div class="w-56 max-w-full">
        <UiTextInput
          :model-value="query.text"
          mono
          :label="t('ui.find.text')"
          :placeholder="t('ui.find.text')"
          :invalid="note === 'invalid'"
          @update:model-value="search.setQuery({ text: $event })"
          @keydown.enter.exact.prevent="search.next()"
          @keydown.enter.shift.prevent="search.previous()"
        />
      </div>
      <UiIconButton
        v-for="{ name, icon } in switches"
        :key="name"
        :icon="icon"
        :label="t(`ui.find.${name}`)"
        :pressed="query[name]"
        @click="search.setQuery({ [name]: !query[name] })"
      />
      <UiIconButton :icon="ChevronUp" :label="t('ui.find.previous')" @click="search.previous()" />
      <UiIconButton :icon="ChevronDown" :label="t('ui.find.next')" @click="search.next()" />
      <p class="px-1 text-xs text-ink-muted" role="status">
        {{ status }}
      </p>
    </div>
    <div v-if="!readonly" class="flex flex-wrap items-center gap-1">
      <div class="w-56 max-w-full">
        <UiTextInput
          v-model="replacement"
          mono
          :label="t('ui.find.replaceWith')"
          :placeholder="t('ui.find.replaceWith')"
          @keydown.enter.exact.prevent="search.replace()"
        />
      </div>
      <UiButton @click="search.replace()">{{ t('ui.find.replace') }}</UiButton>
      <UiButton @click="search.replaceAll()">{{ t('ui.find.replaceAll') }}</UiButton>
    </div>
    <div class="absolute top-1.5 right-1.5">
      <UiIconButton :icon="X" :label="t('ui.find.close')" @click="emit('close')" />
    </div>
  </div>
</template>
