<script setup lang="ts">
import { FileInput } from '@lucide/vue';
import type { ConnectionSettings } from '@shared/contract/connection-files';
import { computed } from 'vue';
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import { chooseFile } from '../../../ui/files';
import { showToast } from '../../../ui/overlays/toast';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import UiBanner from '../../../ui/UiBanner.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import { useConnectionImport } from './connection-import';
import ImportRow from './ImportRow.vue';

/** Shows the connections of a file, and saves those that the user chooses. */
const { dropped } = defineProps<{ dropped?: File | undefined }>();
const open = defineModel<boolean>('open', { required: true });
const emit = defineEmits<{
  /** The user wants to check a connection that cannot be imported as it is. */
  review: [settings: ConnectionSettings];
}>();

const { file, preview, error, isBusy, chosen, failures, read, toggle, submit } = useConnectionImport();
if (dropped) void read(dropped);

async function choose(): Promise<void> {
  const picked = await chooseFile();
  if (picked) await read(picked);
}
function onDrop({ dataTransfer }: DragEvent): void {
  const picked = dataTransfer?.files[0];
  if (picked && !isBusy.value) void read(picked);
}

async function save(): Promise<void> {
  const outcome = await submit();
  if (outcome?.saved) showToast({ tone: 'ok', title: t('connections.import.done', {}, outcome.saved) });
  if (outcome?.isDone) open.value = false;
}

const heading = computed(() => {
  if (!preview.value) return '';
  const { format, entries } = preview.value;
  const named = { name: file.value?.name, format: t(`connections.import.formats.${format}`) };
  return t('connections.import.found', named, entries.length);
});
const hasSecrets = computed(() =>
  preview.value?.entries.some((entry) => entry.kind === 'ready' && entry.hasSecrets),
);
</script>

<template>
  <UiDialog
    v-model:open="open"
    size="lg"
    :title="t('connections.import.title')"
    :description="t('connections.import.intro')"
  >
    <!-- With a keyboard, the button chooses the same file. -->
    <!-- eslint-disable-next-line vuejs-accessibility/no-static-element-interactions -->
    <div class="flex flex-col gap-3" @dragover.prevent @drop.prevent="onDrop">
      <template v-if="preview">
        <p class="font-medium wrap-anywhere" role="status">{{ heading }}</p>
        <ul class="divide-y divide-line rounded-lg border border-line bg-surface">
          <ImportRow
            v-for="(entry, at) in preview.entries"
            :key="at"
            :entry="entry"
            :checked="chosen.includes(at)"
            :failure="failures.get(at) ?? null"
            @toggle="toggle(at)"
            @review="(settings) => emit('review', settings)"
          />
        </ul>
        <UiBanner v-if="hasSecrets" tone="info" :title="t('connections.import.secrets')" />
      </template>
      <div
        v-else
        class="flex flex-col items-center gap-2 rounded-lg border border-dashed border-line-strong py-8"
      >
        <UiButton :icon="FileInput" :busy="isBusy" @click="choose">{{
          t('connections.import.choose')
        }}</UiButton>
        <p class="text-sm text-ink-faint">{{ t('connections.import.drop') }}</p>
      </div>
      <UiFailure v-if="error" :error="error" />
    </div>
    <template #footer>
      <UiButton v-if="preview" class="mr-auto" variant="ghost" :disabled="isBusy" @click="choose">
        {{ t('connections.import.chooseOther') }}
      </UiButton>
      <UiButton @click="open = false">{{ t('connections.import.close') }}</UiButton>
      <UiButton
        variant="primary"
        :busy="isBusy && preview !== null"
        :disabled="chosen.length === 0"
        @click="save"
      >
        {{ t('connections.import.submit', {}, chosen.length) }}
      </UiButton>
    </template>
  </UiDialog>
</template>
