<script setup lang="ts">
import { computed, nextTick, useTemplateRef, watch } from 'vue';
import { t } from '../../i18n/text';
import { engine } from '../../rpc/engine';
import { useLiveOf } from '../../rpc/live';

/** The command of the drill that began at `startedAt`, and the end of its output. It follows the end unless the user scrolls up. */
const { command, startedAt } = defineProps<{ command: string; startedAt: string }>();
const { state } = useLiveOf(
  () => startedAt,
  (_, signal) => engine.drills.output({}, { signal }),
  { paced: true },
);
const text = computed(() => state.value?.text ?? '');
// A template cuts a text that is slow to draw, which would hide the end of a long output.
const lines = computed(() => text.value.split(/(?<=\n)/));
const box = useTemplateRef<HTMLElement>('box');
watch(text, async () => {
  const element = box.value;
  if (!element || element.scrollHeight - element.scrollTop - element.clientHeight > 8) return;
  await nextTick();
  element.scrollTop = element.scrollHeight;
});
</script>

<template>
  <section class="min-w-0 rounded-xl border border-line bg-surface" :aria-label="t('program.output')">
    <h3 class="border-b border-line px-3 py-2 font-mono text-sm wrap-anywhere">$ {{ command }}</h3>
    <p v-if="state?.isCut" class="px-3 pt-2 text-sm text-ink-muted">{{ t('program.isCut') }}</p>
    <div ref="box" class="max-h-64 overflow-y-auto px-3 py-2 text-sm" tabindex="0">
      <div v-if="text" class="font-mono wrap-anywhere whitespace-pre-wrap">
        <span v-for="(line, index) in lines" :key="index">{{ line }}</span>
      </div>
      <p v-else class="text-ink-muted">{{ t('program.noOutput') }}</p>
    </div>
  </section>
</template>
