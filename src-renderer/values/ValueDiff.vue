<script setup lang="ts">
import { bytesEqual } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { computed, ref, watch } from 'vue';
import { t } from '../i18n/text';
import UiButton from '../ui/buttons/UiButton.vue';
import UiCodeEditor from '../ui/UiCodeEditor.vue';
import UiDiff from '../ui/UiDiff.vue';
import type { Decoding } from './decoded';
import { type Side, useDecodedSide } from './decoded-side';
import { maskedText } from './masked';
import SecretsButton from './SecretsButton.vue';
import { stoppedText } from './stopped-text';
import { autoMode, showValue, type ValueMode } from './value-mode';

/**
 * Two values as a diff in their format, with secrets hidden until the user asks. If a side is null, or both are equal, it
 * shows one value. Fills its container. The slot is the heading. `connection` must not change: give it a `key`.
 */
const { connection, before, after, beforeLabel, afterLabel, layout } = defineProps<{
  /** Whose schemas decode the values. */
  connection: ConnectionRef;
  before: Side | null;
  after: Side | null;
  beforeLabel: string;
  afterLabel: string;
  layout?: 'inline' | 'sides' | undefined;
}>();

const older = useDecodedSide(connection, () => before);
const newer = useDecodedSide(connection, () => after);
const sides = computed(() => [newer.now.value, older.now.value].filter((side) => side !== null));
const isReady = computed(() => sides.value.length === [before, after].filter(Boolean).length);
const differs = computed(() => before !== null && after !== null && !bytesEqual(before.value, after.value));

const isRevealed = ref(false);
watch([() => before, () => after], () => (isRevealed.value = false));
const hasSecrets = computed(() => sides.value.some(({ masked }) => masked !== undefined));
const isMasked = computed(() => hasSecrets.value && !isRevealed.value);

function textOf(side: Decoding<Side> | null, as: ValueMode): string {
  if (!side) return '';
  const masked = isMasked.value ? maskedText(side, as) : null;
  return masked ?? showValue(as === 'hex' ? side.of.value : side.content, as).text;
}

/** The values' own format, unless that would hide how they differ, as formatted JSON hides whitespace. */
const shown = computed(() => {
  const modes = sides.value.map((side) => side.language ?? autoMode(side.content, side.of.key));
  const own = modes.includes('hex') ? 'hex' : (modes[0] ?? 'text');
  const textsAs = (mode: ValueMode) => ({
    mode,
    before: textOf(older.now.value, mode),
    after: textOf(newer.now.value, mode),
  });
  let texts = textsAs(own);
  for (const mode of ['text', 'hex'] as const)
    if (differs.value && !isMasked.value && texts.before === texts.after) texts = textsAs(mode);
  return texts;
});
const steps = computed(() =>
  shown.value.mode === 'hex' ? [] : (sides.value[0]?.steps ?? []).map((name) => t(`values.formats.${name}`)),
);
const onlyText = computed(() => (after ? shown.value.after : shown.value.before));

const unasked = computed(() => sides.value.find(({ stopped }) => stopped?.why === 'unasked')?.stopped);
const isFetching = computed(() => older.isFetching.value || newer.isFetching.value);
function showAnyway(): void {
  older.showAnyway();
  newer.showAnyway();
}
</script>

<template>
  <div class="flex h-full min-h-0 min-w-0 flex-col gap-1.5">
    <div class="flex min-h-6 shrink-0 items-center gap-2 text-sm">
      <div class="min-w-0 flex-1"><slot /></div>
      <span v-if="steps.length > 0" class="text-xs text-ink-muted">{{ steps.join(' · ') }}</span>
      <SecretsButton v-if="hasSecrets" :is-masked="isMasked" @click="isRevealed = !isRevealed" />
    </div>
    <template v-if="isReady">
      <div v-if="unasked" class="flex shrink-0 items-center gap-2">
        <p class="min-w-0 text-xs text-ink-muted">{{ stoppedText(unasked) }}</p>
        <UiButton size="sm" in-background :busy="isFetching" @click="showAnyway">
          {{ t('values.showAnyway') }}
        </UiButton>
      </div>
      <p v-if="differs && isMasked" class="text-xs text-ink-muted">{{ t('values.maskedDiff') }}</p>
      <div class="min-h-0 flex-1">
        <UiDiff
          v-if="differs && shown.before !== shown.after"
          :before="shown.before"
          :after="shown.after"
          :before-label="beforeLabel"
          :after-label="afterLabel"
          :layout="layout"
          :language="shown.mode === 'json' ? 'json' : 'text'"
        />
        <p v-else-if="onlyText === ''" class="text-sm text-ink-faint">{{ t('watch.details.empty') }}</p>
        <UiCodeEditor
          v-else
          :key="shown.mode"
          :model-value="onlyText"
          readonly
          :language="shown.mode"
          :label="after ? afterLabel : beforeLabel"
        />
      </div>
    </template>
  </div>
</template>
