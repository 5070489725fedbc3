<script setup lang="ts">
import { CircleOff, CircleQuestionMark, Pause, Radio, RotateCw, TriangleAlert } from '@lucide/vue';
import { isOversized, type WatchInfo } from '@shared/contract/watch';
import { computed } from 'vue';
import { failureSentence, failureText } from '../../i18n/failure-text';
import { inTurn } from '../../i18n/list';
import { t } from '../../i18n/text';
import UiRemedy from '../../ui/UiRemedy.vue';
import UiBadge from '../../ui/UiBadge.vue';
import UiButton from '../../ui/buttons/UiButton.vue';
import { formatClock, formatNumber } from '../../words/format';

/** The state of a watch, in a word or two; the tooltip says why, and a button offers what helps. `stale`: the engine does not tell it now. */
const { watch, stale } = defineProps<{ watch: WatchInfo; stale: boolean }>();
const emit = defineEmits<{ retry: [] }>();

const canRetry = computed(() => watch.phase.kind === 'failed' && !isOversized(watch.phase.failure.code));

const shown = computed(() => {
  if (stale)
    return {
      tone: 'warn',
      icon: CircleQuestionMark,
      text: t('watch.state.unknown'),
      hint: t('watch.state.unknownHint'),
    } as const;
  const { phase, paused, revision, received } = watch;
  const n = formatNumber(watch.waiting);
  switch (phase.kind) {
    case 'failed': {
      const { code } = phase.failure;
      const why = failureSentence(phase.failure);
      if (isOversized(code))
        return { tone: 'danger', icon: CircleOff, text: t('watch.state.failed'), hint: why } as const;
      return {
        tone: 'danger',
        icon: RotateCw,
        text: t(code === 'PERMISSION_DENIED' ? 'watch.state.denied' : 'watch.state.refused'),
        hint: inTurn([why, t('watch.state.retries')]),
      } as const;
    }
    case 'resuming': {
      const reason = phase.failure ? failureText(phase.failure).what : t('watch.state.noReason');
      if (watch.from === null)
        return {
          tone: 'warn',
          icon: RotateCw,
          text: t('watch.state.waiting'),
          hint: t('watch.state.waitingHint', { reason }),
        } as const;
      const next = formatNumber((BigInt(revision) + 1n).toString());
      const hint = t('watch.state.resumingHint', { since: formatClock(phase.since), revision: next, reason });
      const first = received === 0 && phase.failure === null;
      return {
        tone: first ? 'muted' : 'warn',
        icon: RotateCw,
        text: t(first ? 'watch.state.starting' : 'watch.state.resuming'),
        hint,
      } as const;
    }
    case 'held':
      if (!paused)
        return {
          tone: 'warn',
          icon: RotateCw,
          text: t('watch.state.behind'),
          hint: t('watch.state.slowHint'),
        } as const;
      return {
        tone: 'accent',
        icon: Pause,
        text: t('watch.state.held', { n }),
        hint: t('watch.state.heldHint'),
      } as const;
    case 'behind':
      return {
        tone: 'warn',
        icon: RotateCw,
        text: t('watch.state.behind'),
        hint: t('watch.state.behindHint', {
          reached: formatNumber(phase.revision),
          endpoint: phase.endpoint,
          revision: formatNumber(revision),
        }),
      } as const;
    case 'live': {
      if (paused)
        return {
          tone: 'accent',
          icon: Pause,
          text: t('watch.state.paused', { n }),
          hint: t('watch.state.pausedHint'),
        } as const;
      const hint = t('watch.state.liveHint', { endpoint: phase.endpoint, revision: formatNumber(revision) });
      return { tone: 'ok', icon: Radio, text: t('watch.state.live'), hint } as const;
    }
  }
});
</script>

<template>
  <span
    :data-hint="shown.hint"
    tabindex="0"
    role="status"
    class="inline-flex rounded-sm"
    :aria-description="shown.hint"
  >
    <UiBadge :tone="shown.tone" :icon="shown.icon">{{ shown.text }}</UiBadge>
  </span>
  <UiRemedy v-if="watch.phase.kind === 'failed'" :error="watch.phase.failure" />
  <UiButton v-if="canRetry" size="sm" @click="emit('retry')">{{ t('watch.retry') }}</UiButton>
  <span
    v-if="watch.gap"
    :data-hint="t('watch.gapHint')"
    tabindex="0"
    role="note"
    class="inline-flex rounded-sm"
    :aria-description="t('watch.gapHint')"
  >
    <UiBadge tone="warn" :icon="TriangleAlert">{{ t(`watch.gap.${watch.gap}`) }}</UiBadge>
  </span>
</template>
