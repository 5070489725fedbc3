<script setup lang="ts">
import { ArrowDownToLine, Save } from '@lucide/vue';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { t } from '../../i18n/text';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiToggle from '../../ui/buttons/UiToggle.vue';
import UiBadge from '../../ui/UiBadge.vue';
import { useRecordings } from './replay/recordings';
import TimelineBoard from './TimelineBoard.vue';
import { useTimeline } from './use-timeline';

/** The timeline of one connection, as it happens. */
const { connection, name } = defineProps<{ connection: ConnectionRef; name: string }>();
const timeline = useTimeline(connection);
const { follows } = timeline;
const recordings = useRecordings();
</script>

<template>
  <TimelineBoard class="h-full" :timeline="timeline" :name="name" :has-logs="connection.kind === 'local'">
    <UiToggle
      v-model="follows"
      :icon="ArrowDownToLine"
      :label="t('timeline.now')"
      :hint="t('timeline.nowHint')"
    />
    <template #end>
      <UiButton
        size="sm"
        variant="ghost"
        :icon="Save"
        :busy="recordings.isSaving"
        :data-hint="t('replay.saveHint')"
        @click="recordings.save(connection, name)"
        >{{ t('replay.save') }}</UiButton
      >
      <UiBadge
        v-if="connection.kind === 'remote'"
        tone="muted"
        tabindex="0"
        role="note"
        :data-hint="t('timeline.remoteHint')"
        >{{ t('timeline.remote') }}</UiBadge
      >
    </template>
  </TimelineBoard>
</template>
