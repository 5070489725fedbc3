<script setup lang="ts">
import type { Cluster } from '@shared/contract/local';
import { type ExportForm, exportForms } from '@shared/snippet-forms';
import { computed, ref } from 'vue';
import { t } from '../../i18n/text';
import { engine } from '../../rpc/engine';
import UiSegmented from '../../ui/form/UiSegmented.vue';
import SnippetDialog from './SnippetDialog.vue';
import { useSnippet } from './use-snippet';

/** A local cluster as files that run it without Quorate. */
const { cluster } = defineProps<{ cluster: Cluster }>();
const emit = defineEmits<{ close: [] }>();

const form = ref<ExportForm>('compose');
const forms = computed(() => exportForms.map((value) => ({ value, label: t(`snippets.export.${value}`) })));
const { answer, error } = useSnippet(
  () => ({ cluster: cluster.id, form: form.value }),
  (input, options) => engine.snippets.export(input, options),
);
</script>

<template>
  <SnippetDialog
    :title="t('snippets.export.title', { name: cluster.name })"
    :description="t('snippets.export.text')"
    :snippet="answer"
    :error="error"
    @close="emit('close')"
  >
    <template #choice>
      <UiSegmented v-model="form" :options="forms" :label="t('snippets.form')" />
    </template>
  </SnippetDialog>
</template>
