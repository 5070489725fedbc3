<script setup lang="ts">
import { type CompiledSchema, MAX_SCHEMA, type SchemaFile } from '@shared/contract/schemas';
import { onScopeDispose, shallowRef, useTemplateRef } from 'vue';
import { t } from '../../../i18n/text';
import { useAttempt } from '../../../actions/attempt';
import { engine } from '../../../rpc/engine';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import { formatNumber } from '../../../words/format';

/** Collects the files of a schema, and compiles them after each choice. A file replaces one of the same name. */
const { missed } = defineProps<{
  /** Whether the form was submitted without a schema. */
  missed: boolean;
}>();
const schema = defineModel<CompiledSchema | null>({ required: true });
const filePicker = useTemplateRef<HTMLInputElement>('filePicker');
const folderPicker = useTemplateRef<HTMLInputElement>('folderPicker');
const files = shallowRef<readonly SchemaFile[]>([]);
const { busy, error, attempt } = useAttempt();
const closed = new AbortController();
onScopeDispose(() => closed.abort());

const nameOf = (file: File) => file.webkitRelativePath || file.name;
const read = async (file: File) => ({
  name: nameOf(file),
  content: new Uint8Array(await file.arrayBuffer()),
});

function refuse(why: 'too-large' | 'unreadable'): void {
  error.value = { code: 'SCHEMA_REFUSED', data: { why, file: '', detail: '' } };
}

async function add(chosen: readonly File[]): Promise<void> {
  const names = new Set(chosen.map(nameOf));
  const kept = files.value.filter(({ name }) => !names.has(name));
  const sizes = [...kept.map(({ content }) => content.length), ...chosen.map(({ size }) => size)];
  if (sizes.length > MAX_SCHEMA.files || sizes.reduce((sum, size) => sum + size, 0) > MAX_SCHEMA.bytes) {
    refuse('too-large');
    return;
  }
  const added = await Promise.all(chosen.map(read)).catch(() => refuse('unreadable'));
  if (!added) return;
  files.value = [...kept, ...added];
  schema.value = null;
  try {
    schema.value = await engine.values.schemas.compile(
      { files: [...files.value] },
      { signal: closed.signal },
    );
  } catch (failure) {
    // Compiling changes nothing, so its failure does not matter once the dialog is closed.
    if (!closed.signal.aborted) throw failure;
  }
}

function picked(picker: HTMLInputElement | null): void {
  if (!picker?.files) return;
  const chosen = [...picker.files].filter(({ name }) => !picker.webkitdirectory || name.endsWith('.proto'));
  // The same file can then be chosen again, after it was corrected.
  picker.value = '';
  void attempt(() => add(chosen));
}

function clear(): void {
  files.value = [];
  schema.value = null;
  error.value = null;
}
</script>

<template>
  <fieldset class="flex min-w-0 flex-col gap-1">
    <legend class="mb-1 text-sm font-medium text-ink-muted">{{ t('schemas.files.label') }}</legend>
    <div class="flex items-center gap-2">
      <UiButton :busy="busy" @click="filePicker?.click()">{{ t('schemas.files.add') }}</UiButton>
      <UiButton :busy="busy" @click="folderPicker?.click()">{{ t('schemas.files.addFolder') }}</UiButton>
      <span role="status" class="min-w-0 flex-1 truncate text-sm">
        <template v-if="files[0]">{{
          t('schemas.files.chosen', { name: files[0].name, n: formatNumber(files.length) }, files.length)
        }}</template>
      </span>
      <UiButton v-if="files.length > 0 && !busy" variant="ghost" @click="clear">{{
        t('schemas.files.clear')
      }}</UiButton>
    </div>
    <p class="text-xs text-ink-faint">{{ t('schemas.files.hint') }}</p>
    <UiFailure v-if="error" :error="error" />
    <p v-else-if="missed && !busy" class="text-xs text-danger" role="alert">
      {{ t('schemas.files.needed') }}
    </p>
    <input
      ref="filePicker"
      type="file"
      multiple
      hidden
      :aria-label="t('schemas.files.add')"
      @change="picked(filePicker)"
    />
    <input
      ref="folderPicker"
      type="file"
      webkitdirectory
      hidden
      :aria-label="t('schemas.files.addFolder')"
      @change="picked(folderPicker)"
    />
  </fieldset>
</template>
