<script setup lang="ts">
import { Copy, Download } from '@lucide/vue';
import type { Snippet } from '@shared/contract/snippets';
import { computed, ref } from 'vue';
import { t } from '../../i18n/text';
import UiButton from '../../ui/buttons/UiButton.vue';
import { download } from '../../ui/files';
import UiSelect from '../../ui/form/UiSelect.vue';
import UiDialog from '../../ui/overlays/UiDialog.vue';
import UiBanner from '../../ui/UiBanner.vue';
import UiCodeEditor from '../../ui/UiCodeEditor.vue';
import UiFailure from '../../ui/UiFailure.vue';
import { copyAnnounced } from '../../words/announce';
import { snippetNoteText } from '../../words/snippet-notes';
import CopyLine from './CopyLine.vue';

/** Files to copy or save, with their notes and the command that runs them. Slots: `above`, and `choice` for what selects them. */
const { title, description, snippet, error } = defineProps<{
  title: string;
  description: string;
  snippet: Snippet | null;
  error: unknown;
}>();
const emit = defineEmits<{ close: [] }>();

const files = computed(() => snippet?.files ?? []);
const options = computed(() => files.value.map(({ name }) => ({ value: name, label: name })));
const wanted = ref('');
const file = computed(() => files.value.find(({ name }) => name === wanted.value) ?? files.value[0]);

function save(): void {
  for (const { name, text } of files.value) download(name, text);
}
</script>

<template>
  <UiDialog open size="xl" :title="title" :description="description" @update:open="emit('close')">
    <div class="flex flex-col gap-3">
      <slot name="above" />
      <div class="flex flex-wrap items-center gap-3">
        <slot name="choice" />
        <div v-if="file && files.length > 1" class="w-64" translate="no">
          <UiSelect
            :model-value="file.name"
            :options="options"
            :label="t('snippets.file')"
            @update:model-value="wanted = $event"
          />
        </div>
      </div>
      <UiFailure v-if="error" :error="error" />
      <template v-for="note in snippet?.notes" :key="note.kind">
        <UiBanner v-if="'command' in note" tone="info" :title="snippetNoteText(note)">
          <CopyLine :text="note.command" :label="t('snippets.command')" />
        </UiBanner>
        <UiBanner v-else-if="!file" tone="warn" :title="snippetNoteText(note)" />
        <p v-else class="text-sm text-ink-muted select-text">{{ snippetNoteText(note) }}</p>
      </template>
      <div v-if="file" class="h-[36vh]">
        <UiCodeEditor
          :key="file.name"
          :model-value="file.text"
          readonly
          :language="file.name.endsWith('.yaml') ? 'yaml' : 'text'"
          :label="file.name"
        />
      </div>
      <div v-if="snippet?.run" class="flex items-center gap-4">
        <span class="shrink-0 text-sm font-medium text-ink-muted">{{ t('snippets.run') }}</span>
        <CopyLine class="flex-1" :text="snippet.run" :label="t('snippets.command')" />
      </div>
    </div>
    <template #footer>
      <UiButton :icon="Download" :disabled="!file" @click="save">{{
        files.length > 1 ? t('snippets.saveAll', { n: files.length }) : t('snippets.save')
      }}</UiButton>
      <UiButton
        variant="primary"
        :icon="Copy"
        :disabled="!file"
        @click="copyAnnounced(file?.text ?? '', t('ui.copied'))"
        >{{ t('snippets.copy') }}</UiButton
      >
    </template>
  </UiDialog>
</template>
