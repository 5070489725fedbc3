<script setup lang="ts">
import { Upload } from '@lucide/vue';
import type { OpenRequest } from '@shared/contract/snapshots';
import { ref, useId } from 'vue';
import PathField from '../../app/PathField.vue';
import { t } from '../../i18n/text';
import JobMeter from '../../jobs/JobMeter.vue';
import { engineInfo } from '../../rpc/engine';
import UiButton from '../../ui/buttons/UiButton.vue';
import { chooseFile } from '../../ui/files';
import UiDialog from '../../ui/overlays/UiDialog.vue';
import UiFailure from '../../ui/UiFailure.vue';
import UiProgress from '../../ui/UiProgress.vue';
import { useOpening } from './opening';

/** Asks for a snapshot, unless one is `given`, and shows how far its opening is. */
const { given } = defineProps<{ given: OpenRequest | File | undefined }>();
const emit = defineEmits<{ close: [] }>();
const form = useId();
const { busy, error, upload, job, open } = useOpening(() => emit('close'));
const known = given instanceof File ? undefined : given;
const path = ref(known?.path ?? '');
if (given) void open(given);

function submit(): void {
  const typed = path.value.trim();
  if (typed !== '') void open(typed === known?.path ? known : { path: typed });
}
async function choose(): Promise<void> {
  const file = await chooseFile();
  if (file) await open(file);
}
</script>

<template>
  <UiDialog
    open
    :title="t('snapshots.open.title')"
    :description="t('snapshots.open.text')"
    @update:open="emit('close')"
  >
    <form :id="form" class="flex flex-col gap-3" novalidate @submit.prevent="submit">
      <PathField
        v-model="path"
        :label="t('snapshots.open.file')"
        :hint="t('snapshots.open.fileHint')"
        placeholder="/backups/snapshot.db"
      />
      <div v-if="upload" class="flex flex-col gap-2" role="status">
        <p class="wrap-anywhere">{{ t('snapshots.open.uploading', { name: upload.file.name }) }}</p>
        <UiProgress
          :value="upload.sent"
          :max="upload.file.size"
          :label="t('snapshots.open.uploading', { name: upload.file.name })"
        />
      </div>
      <JobMeter v-else-if="job" :job="job" />
      <UiFailure v-if="error" :error="error" />
    </form>
    <template #footer>
      <UiButton
        v-if="!engineInfo?.canPickFiles"
        class="mr-auto"
        :icon="Upload"
        :disabled="busy"
        @click="choose"
      >
        {{ t('snapshots.open.upload') }}
      </UiButton>
      <UiButton @click="emit('close')">{{ t('ui.cancel') }}</UiButton>
      <UiButton
        variant="primary"
        type="submit"
        :form="form"
        :busy="busy"
        :disabled="!busy && path.trim() === ''"
      >
        {{ t('snapshots.open.submit') }}
      </UiButton>
    </template>
  </UiDialog>
</template>
