<script setup lang="ts">
import type { KeysStatus } from '@shared/contract/keys';
import { computed } from 'vue';
import { failureText } from '../../../i18n/failure-text';
import { inTurn } from '../../../i18n/list';
import { rangeText } from '../../../i18n/range-text';
import { t } from '../../../i18n/text';
import UiProgress from '../../../ui/UiProgress.vue';
import { formatClock, formatNumber } from '../../../words/format';
import { statusWords } from './status-text';

/** How many of the keys the tree holds, as of when, and whether it is live. It never overstates. */
const { status, stale, stopped, held, past } = defineProps<{
  status: KeysStatus;
  stale: boolean;
  /** Whether the cluster is known to be stopped, or no member answers. */
  stopped: boolean;
  /** Whether keys wait for a quorum, or for any member to answer. */
  held: boolean;
  /** Whether the tree shows an earlier revision or a snapshot, which is never live. */
  past?: boolean;
}>();

const line = computed(() => {
  const { key, named, n } = statusWords(status, stale || past, stopped, held);
  return t(key, named, n);
});
const hint = computed(() => {
  const { phase } = status;
  if (stale || stopped || past) return null;
  if (phase.kind === 'live') return t('keys.status.liveHint');
  if (phase.kind === 'behind') return t('keys.status.behindHint', { reached: formatNumber(phase.revision) });
  if (phase.kind !== 'resuming') return null;
  const reason = phase.failure ? [failureText(phase.failure).what] : [];
  return inTurn([t('keys.status.resumingHint'), ...reason]);
});
const progress = computed(() => {
  const { phase } = status;
  return phase.kind === 'loading' && !(held && phase.total === null)
    ? { value: phase.total === null ? null : phase.loaded, max: phase.total ?? 1 }
    : null;
});
const granted = computed(() => {
  const { scope } = status;
  if (scope.kind === 'all') return null;
  const n = scope.ranges.length;
  const ranges = scope.ranges.map(rangeText);
  return {
    text:
      n === 0
        ? t('keys.status.grantedNone', { user: scope.user })
        : t('keys.status.granted', { user: scope.user, n: formatNumber(n) }, n),
    ranges: ranges.join('\n'),
  };
});
const relisted = computed(() => {
  const { relisted: why, phase } = status;
  if (!why || why.kind === 'reloaded') return null;
  // Until a listing succeeds, the tree may still have the old keys.
  if (phase.kind === 'loading' || phase.kind === 'failed') return null;
  const at = formatClock(why.at);
  if (why.kind === 'compacted') {
    const revision = formatNumber(why.compactRevision);
    return { text: t('keys.status.relisted', { at }), hint: t('keys.status.relistedHint', { revision }) };
  }
  if (why.kind === 'outage')
    return { text: t('keys.status.outage', { at }), hint: t('keys.status.outageHint') };
  if (why.kind === 'other-cluster')
    return { text: t('keys.status.otherCluster', { at }), hint: t('keys.status.otherClusterHint') };
  const [from, to] = [formatNumber(why.from), formatNumber(why.to)];
  return {
    text: t('keys.status.otherHistory', { at }),
    hint: t(
      BigInt(why.to) < BigInt(why.from) ? 'keys.status.otherHistoryHint' : 'keys.status.changeGoneHint',
      { from, to },
    ),
  };
});
</script>

<template>
  <footer class="relative shrink-0 border-t border-line py-1 pr-6 pl-3 text-xs text-ink-muted">
    <div v-if="progress" class="absolute inset-x-0 -top-[3px]">
      <UiProgress class="h-1 rounded-none" :value="progress.value" :max="progress.max" :label="line" />
    </div>
    <div class="flex items-center gap-1.5">
      <span
        v-if="!progress"
        class="size-1.5 shrink-0 rounded-full"
        :class="status.phase.kind === 'live' && !stale && !stopped && !past ? 'bg-ok' : 'border border-warn'"
        aria-hidden="true"
      ></span>
      <p
        v-if="hint"
        :data-hint="hint"
        tabindex="0"
        class="min-w-0 truncate rounded-sm"
        role="status"
        :aria-description="hint"
      >
        {{ line }}
      </p>
      <p v-else class="min-w-0 truncate" role="status">{{ line }}</p>
      <span v-if="stale" class="ml-auto shrink-0 text-warn">{{ t('keys.status.stale') }}</span>
    </div>
    <p
      v-if="granted"
      :data-hint="granted.ranges"
      tabindex="0"
      role="note"
      class="truncate rounded-sm text-warn"
      :aria-description="granted.ranges"
    >
      {{ granted.text }}
    </p>
    <p
      v-if="relisted"
      :data-hint="relisted.hint"
      tabindex="0"
      role="note"
      class="truncate rounded-sm"
      :aria-description="relisted.hint"
    >
      {{ relisted.text }}
    </p>
  </footer>
</template>
