<script setup lang="ts">
import { Copy, FolderOpen, History, Trash2 } from '@lucide/vue';
import type { Recording } from '@shared/contract/timeline';
import { isoOf } from '@shared/micros';
import { computed, ref, useTemplateRef } from 'vue';
import { t } from '../../i18n/text';
import { providePlaceParts } from '../../navigation/place-parts';
import { engine } from '../../rpc/engine';
import { useLive } from '../../rpc/live';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiIconButton from '../../ui/buttons/UiIconButton.vue';
import UiSelect from '../../ui/form/UiSelect.vue';
import UiConfirm from '../../ui/overlays/UiConfirm.vue';
import UiBadge from '../../ui/UiBadge.vue';
import UiBanner from '../../ui/UiBanner.vue';
import UiEmpty from '../../ui/UiEmpty.vue';
import UiFailure from '../../ui/UiFailure.vue';
import { copyAnnounced } from '../../words/announce';
import { formatDateTime } from '../../words/format';
import RecordingPlayer from './RecordingPlayer.vue';
import { useRecordings } from './replay/recordings';

/** Recorded runs, and post-mortems of logs from elsewhere. Needs no cluster. */
const recordings = useRecordings();
const { state: all } = useLive((signal) => engine.timeline.recordings.watch({}, { signal }));
const shown = computed(() => all.value?.find(({ id }) => id === recordings.chosen) ?? all.value?.[0]);
const options = computed(() =>
  (all.value ?? []).map(({ id, recording, to }) => ({
    value: id,
    label: `${recording} · ${formatDateTime(isoOf(to))}`,
  })),
);
providePlaceParts('timeline', {
  now: () => (recordings.chosen === null ? {} : { recording: recordings.chosen }),
  steps: ['recording'],
  show: ({ recording }) => (recordings.chosen = recording ?? null),
});

const picker = useTemplateRef<HTMLInputElement>('picker');
function open(files: FileList | null | undefined): void {
  void recordings.open([...(files ?? [])]);
  if (picker.value) picker.value.value = '';
}
const dropping = {
  dragover: (event: DragEvent) => event.preventDefault(),
  drop: (event: DragEvent) => {
    event.preventDefault();
    open(event.dataTransfer?.files);
  },
};
const deleting = ref<Recording | null>(null);
</script>

<template>
  <div class="flex h-full min-h-0 flex-col overflow-y-auto bg-canvas" v-on="dropping">
    <input
      ref="picker"
      type="file"
      multiple
      hidden
      :aria-label="t('replay.open')"
      @change="open(picker?.files)"
    />
    <header v-if="shown" class="flex shrink-0 flex-wrap items-center gap-2 px-3 py-2">
      <UiBadge tone="warn" :icon="History">{{
        t(shown.origin.kind === 'logs' ? 'replay.fromLogs' : 'replay.notLive')
      }}</UiBadge>
      <div class="w-96 max-w-full">
        <UiSelect
          :model-value="shown.id"
          :options="options"
          :label="t('replay.recording')"
          @update:model-value="recordings.chosen = $event"
        />
      </div>
      <UiIconButton
        :icon="Copy"
        :label="t('replay.copyPath')"
        @click="copyAnnounced(shown.path, t('replay.pathCopied'))"
      />
      <UiIconButton :icon="Trash2" :label="t('replay.delete')" @click="deleting = shown" />
      <UiButton class="ml-auto" :icon="FolderOpen" @click="picker?.click()">{{ t('replay.open') }}</UiButton>
    </header>
    <UiBanner
      v-if="recordings.importing"
      class="m-3 shrink-0"
      tone="info"
      :title="
        recordings.importing.sent < 1
          ? t('replay.loading', { percent: Math.floor(recordings.importing.sent * 100) })
          : t('replay.reading')
      "
    >
      <template #actions
        ><UiButton size="sm" @click="recordings.importing.cancel()">{{ t('ui.cancel') }}</UiButton></template
      >
    </UiBanner>
    <UiFailure v-if="recordings.error" class="m-3 shrink-0" :error="recordings.error">
      <template #actions
        ><UiButton size="sm" @click="recordings.error = null">{{ t('ui.close') }}</UiButton></template
      >
    </UiFailure>
    <RecordingPlayer v-if="shown" :key="shown.id" :recording="shown" />
    <UiEmpty v-else-if="all" :icon="History" :title="t('replay.empty')" :text="t('replay.emptyText')">
      <template #actions>
        <UiButton variant="primary" :icon="FolderOpen" @click="picker?.click()">{{
          t('replay.open')
        }}</UiButton>
      </template>
    </UiEmpty>
    <UiConfirm
      :open="deleting !== null"
      :title="t('replay.deleteTitle', { name: deleting?.recording })"
      :text="t('replay.deleteText')"
      :submit="t('replay.deleteSubmit')"
      @update:open="deleting = null"
      @confirm="deleting && recordings.remove(deleting.id)"
    />
  </div>
</template>
