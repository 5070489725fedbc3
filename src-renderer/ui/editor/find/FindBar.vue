<script setup lang="ts">
import { CaseSensitive, ChevronDown, ChevronUp, Regex, WholeWord, X } from '@lucide/vue';
import { computed } from 'vue';
import { t } from '../../../i18n/text';
import UiButton from '../../buttons/UiButton.vue';
import UiIconButton from '../../buttons/UiIconButton.vue';
import UiTextInput from '../../form/UiTextInput.vue';
import type { Query } from './query';

/** The fields and buttons of an editor's search. */
const { query, note, replaced, readonly } = defineProps<{
  query: Query;
  note: 'invalid' | 'none' | null;
  /** How many matches the last change replaced. */
  replaced: number;
  readonly: boolean;
}>();
const emit = defineEmits<{
  change: [change: Partial<Query>];
  next: [];
  previous: [];
  replace: [];
  replaceAll: [];
  close: [];
}>();

const status = computed(() => {
  // After a replacement, "No matches." would read as a failure.
  if (replaced > 0) return t('ui.find.replaced', {}, replaced);
  return note === null ? '' : t(`ui.find.notes.${note}`);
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
          @update:model-value="emit('change', { text: $event })"
          @keydown.enter.exact.prevent="emit('next')"
          @keydown.enter.shift.prevent="emit('previous')"
        />
      </div>
      <UiIconButton
        v-for="{ name, icon } in switches"
        :key="name"
        :icon="icon"
        :label="t(`ui.find.${name}`)"
        :pressed="query[name]"
        @click="emit('change', { [name]: !query[name] })"
      />
      <UiIconButton :icon="ChevronUp" :label="t('ui.find.previous')" @click="emit('previous')" />
      <UiIconButton :icon="ChevronDown" :label="t('ui.find.next')" @click="emit('next')" />
      <p class="px-1 text-xs text-ink-muted" role="status">
        {{ status }}
      </p>
    </div>
    <div v-if="!readonly" class="flex flex-wrap items-center gap-1">
      <div class="w-56 max-w-full">
        <UiTextInput
          :model-value="query.replacement"
          mono
          :label="t('ui.find.replaceWith')"
          :placeholder="t('ui.find.replaceWith')"
          @update:model-value="emit('change', { replacement: $event })"
          @keydown.enter.exact.prevent="emit('replace')"
        />
      </div>
      <UiButton @click="emit('replace')">{{ t('ui.find.replace') }}</UiButton>
      <UiButton @click="emit('replaceAll')">{{ t('ui.find.replaceAll') }}</UiButton>
    </div>
    <div class="absolute top-1.5 right-1.5">
      <UiIconButton :icon="X" :label="t('ui.find.close')" @click="emit('close')" />
    </div>
  </div>
</template>
