<script setup lang="ts">
import { SCHEMA } from '@shared/patterns/config';
import { escapedOf, plainOf } from '@shared/escaped-text';
import { computed, ref } from 'vue';
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import UiCodeEditor from '../../../ui/UiCodeEditor.vue';
import type { ConfigEditor } from './editor';

/** A button that opens the configuration's schema. What is typed there is an edit like any other. */
const { editor } = defineProps<{ editor: ConfigEditor }>();
const open = ref(false);
const text = computed({
  get: () => plainOf(editor.shown(SCHEMA) ?? '') ?? '',
  set: (typed) => editor.set(SCHEMA, typed === '' ? null : escapedOf(typed)),
});
</script>

<template>
  <UiButton size="sm" variant="ghost" @click="open = true">{{ t('patterns.config.schema') }}</UiButton>
  <UiDialog v-model:open="open" size="lg" :title="t('patterns.config.schemaTitle')">
    <p class="pb-3 break-words text-ink-muted">
      {{ t('patterns.config.schemaText', { key: editor.prefix + SCHEMA }) }}
    </p>
    <div class="h-[45vh]">
      <UiCodeEditor
        v-model="text"
        language="json"
        :readonly="editor.readOnly !== null"
        :label="t('patterns.config.schemaTitle')"
      />
    </div>
    <template #footer
      ><UiButton variant="primary" @click="open = false">{{ t('patterns.config.done') }}</UiButton></template
    >
  </UiDialog>
</template>
