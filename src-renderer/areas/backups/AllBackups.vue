<script setup lang="ts">
import { t } from '../../i18n/text';
import UiDialog from '../../ui/overlays/UiDialog.vue';
import BackupTable from './BackupTable.vue';
import { useBackups } from './store';

/** The backups of all connections, including those that were deleted. */
const open = defineModel<boolean>('open', { required: true });
const backups = useBackups();
</script>

<template>
  <UiDialog
    v-model:open="open"
    size="xl"
    :title="t('backups.all.title')"
    :description="t('backups.all.text')"
  >
    <div class="flex flex-col gap-2">
      <BackupTable :rows="backups.all" names-cluster />
      <p class="text-xs wrap-anywhere text-ink-muted select-text">
        {{ t('backups.all.folder', { folder: backups.folder }) }}
      </p>
    </div>
  </UiDialog>
</template>
