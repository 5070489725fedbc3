<script setup lang="ts">
import { Check, Copy, FileDown, TriangleAlert } from '@lucide/vue';
import type { FileInfo } from '@shared/contract/watch';
import { computed } from 'vue';
import { failureSentence } from '../../../i18n/failure-text';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiIconButton from '../../../ui/buttons/UiIconButton.vue';
import { announceFailure, copyAnnounced } from '../../../words/announce';
import { formatBytes, formatNumber } from '../../../words/format';

/** A file of a watch, in one line below its log: how much is in it, and why it ended early. */
const { watch, file } = defineProps<{ watch: string; file: FileInfo }>();

const icons = { writing: FileDown, done: Check, incomplete: TriangleAlert };
const looks = { writing: 'text-accent', done: 'text-ok', incomplete: 'text-warn' };
const title = computed(() => {
  const state = file.state === 'writing' ? file.purpose : file.state;
  return t(`watch.file.states.${state}`);
});
const amount = computed(() =>
  t('watch.file.amount', { n: formatNumber(file.events), size: formatBytes(file.bytes) }, file.events),
);

function end(): void {
  const which = { watch, purpose: file.purpose };
  (file.state === 'writing' ? engine.watch.stopFile(which) : engine.watch.dismissFile(which)).catch(
    announceFailure,
  );
}
</script>

<template>
  <div
    role="group"
    :aria-label="t(`watch.file.purposes.${file.purpose}`)"
    class="border-t border-line bg-surface py-0.5 pr-1.5 pl-3 text-xs"
  >
    <div class="flex items-center gap-2 whitespace-nowrap">
      <component
        :is="icons[file.state]"
        class="size-3.5 shrink-0"
        :class="looks[file.state]"
        aria-hidden="true"
      />
      <span class="font-medium" role="status">{{ title }}</span>
      <span class="truncate font-mono text-ink-muted select-text">{{ file.path }}</span>
      <UiIconButton
        :icon="Copy"
        size="sm"
        :label="t('watch.file.copy')"
        @click="copyAnnounced(file.path, t('watch.details.copied'))"
      />
      <span class="ml-auto text-ink-muted tabular-nums">{{ amount }}</span>
      <UiButton size="sm" variant="ghost" @click="end">{{
        t(file.state === 'writing' ? 'watch.file.stop' : 'jobs.dismiss')
      }}</UiButton>
    </div>
    <p v-if="file.failure" class="pb-1 text-danger" role="alert">{{ failureSentence(file.failure) }}</p>
  </div>
</template>
