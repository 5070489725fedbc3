<script setup lang="ts">
import { Plus, X } from '@lucide/vue';
import { MAX_FIELD, MAX_FIELDS } from '@shared/contract/contents';
import { withoutRoot } from '@shared/values/field-path';
import { computed, ref, useTemplateRef } from 'vue';
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiIconButton from '../../../ui/buttons/UiIconButton.vue';
import UiTextInput from '../../../ui/form/UiTextInput.vue';

/** Adds and removes the columns for JSON fields. */
const fields = defineModel<readonly string[]>({ required: true });
const input = useTemplateRef<{ readonly focus: () => void }>('input');
const typed = ref('');
const path = computed(() => withoutRoot(typed.value).replace(/^\.?/, '.'));
const mistake = computed(() => {
  if (path.value.length > MAX_FIELD) return t('contents.fields.tooLong', { n: MAX_FIELD });
  return typed.value !== '' && fields.value.length >= MAX_FIELDS
    ? t('contents.fields.tooMany', { n: MAX_FIELDS })
    : null;
});

function add(): void {
  input.value?.focus();
  if (path.value === '.' || mistake.value !== null) return;
  fields.value = [...new Set([...fields.value, path.value])];
  typed.value = '';
}
function remove(field: string): void {
  fields.value = fields.value.filter((each) => each !== field);
  input.value?.focus();
}
</script>

<template>
  <form class="flex flex-wrap items-center gap-1.5 px-3 pb-2" @submit.prevent="add">
    <div class="w-72" :data-hint="t('contents.fields.hint')">
      <UiTextInput
        ref="input"
        v-model="typed"
        :label="t('contents.fields.label')"
        :placeholder="t('contents.fields.placeholder')"
        :invalid="mistake !== null"
      />
    </div>
    <UiIconButton :icon="Plus" :label="t('contents.fields.add')" @click="add" />
    <UiButton
      v-for="field in fields"
      :key="field"
      size="sm"
      :icon="X"
      :aria-label="t('contents.fields.remove', { field })"
      @click="remove(field)"
    >
      <span class="max-w-48 truncate font-mono text-xs">{{ field }}</span>
    </UiButton>
    <p v-if="mistake" class="w-full text-xs text-danger" role="alert">{{ mistake }}</p>
  </form>
</template>
