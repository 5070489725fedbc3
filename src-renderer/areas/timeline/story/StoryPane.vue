<script setup lang="ts">
import { ChevronLeft, ChevronRight, Copy, ScanSearch } from '@lucide/vue';
import type { Story, StoryPart } from '@shared/contract/stories';
import { inTurn } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import UiIconButton from '../../../ui/buttons/UiIconButton.vue';
import { copyAnnounced } from '../../../words/announce';
import { formatNumber } from '../../../words/format';
import { sentenceOf, titleOf } from './sentences';
import StoryText from './StoryText.vue';

/** One of a timeline's stories, and the way to the others. */
const { told, until } = defineProps<{
  told: { readonly story: Story; readonly index: number; readonly of: number } | null;
  /** See `StoryText`. */
  until?: number | undefined;
}>();
const emit = defineEmits<{ open: [index: number]; evidence: [part: StoryPart] }>();

const copy = ({ parts }: Story) => copyAnnounced(inTurn(parts.map(sentenceOf)), t('ui.copied'));
</script>

<template>
  <section class="flex h-full min-h-0 flex-col" :aria-label="t('story.label')">
    <p v-if="!told" class="m-auto p-3 text-ink-muted">{{ t('story.none') }}</p>
    <template v-else>
      <header class="flex shrink-0 items-center gap-1 py-1 pr-2 pl-3">
        <h3 class="min-w-0 flex-1 truncate font-semibold">{{ titleOf(told.story) }}</h3>
        <UiIconButton
          size="sm"
          :icon="ScanSearch"
          :label="t('story.zoom')"
          @click="emit('open', told.index)"
        />
        <UiIconButton size="sm" :icon="Copy" :label="t('story.copy')" @click="copy(told.story)" />
        <UiIconButton
          size="sm"
          :icon="ChevronLeft"
          :label="t('story.previous')"
          :disabled="told.index === 0"
          @click="emit('open', told.index - 1)"
        />
        <span class="text-sm text-ink-muted">{{
          t('story.place', { n: formatNumber(told.index + 1), of: formatNumber(told.of) })
        }}</span>
        <UiIconButton
          size="sm"
          :icon="ChevronRight"
          :label="t('story.next')"
          :disabled="told.index + 1 === told.of"
          @click="emit('open', told.index + 1)"
        />
      </header>
      <StoryText
        class="min-h-0 overflow-y-auto px-3 pb-2"
        :story="told.story"
        :until="until"
        :show-evidence="(part) => emit('evidence', part)"
      />
    </template>
  </section>
</template>
