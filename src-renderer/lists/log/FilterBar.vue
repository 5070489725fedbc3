<script setup lang="ts">
import { Funnel } from '@lucide/vue';
import { useId, useTemplateRef } from 'vue';
import { t } from '../../i18n/text';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiSearchInput from '../../ui/form/UiSearchInput.vue';
import UiPopover from '../../ui/overlays/UiPopover.vue';

/** The search of a live log, and a button that names the rest of its filter. Slots: its fields, and `last` beside the button that clears them. */
const { label, placeholder, mistake, words } = defineProps<{
  /** Accessible name of the search. */
  label: string;
  placeholder: string;
  /** What is wrong with the search, as a sentence. */
  mistake: string | null;
  /** Each part of the filter that is set, in a few words. */
  words: readonly string[];
}>();
const typed = defineModel<string>({ required: true });
const emit = defineEmits<{ clear: [] }>();
const id = useId();
const searchField = useTemplateRef<{ readonly focus: () => void }>('searchField');
defineExpose({ focusSearch: () => searchField.value?.focus() });
</script>

<template>
  <UiSearchInput
    ref="searchField"
    v-model="typed"
    mono
    class="max-w-56 min-w-32 flex-1"
    :label="label"
    :placeholder="placeholder"
    :invalid="mistake !== null"
    :described-by="mistake === null ? undefined : id"
  />
  <UiPopover :label="t('watch.filter')" side="bottom" align="start">
    <template #trigger>
      <UiButton size="sm" variant="ghost" :icon="Funnel">
        {{ t('watch.filter') }}
        <span v-if="words.length > 0" class="max-w-48 truncate text-accent">{{ words.join(' · ') }}</span>
      </UiButton>
    </template>
    <div class="flex flex-col gap-3 overflow-y-auto p-3">
      <slot />
      <div class="grid grid-cols-2 items-end gap-2">
        <slot name="last" />
        <UiButton class="justify-self-end" @click="emit('clear')">{{
          t('watch.empty.clearFilter')
        }}</UiButton>
      </div>
    </div>
  </UiPopover>
  <p v-if="mistake" :id="id" class="order-last w-full text-xs text-danger" role="alert">{{ mistake }}</p>
</template>
