<script setup lang="ts">
import { Clock, Plus, Trash2 } from '@lucide/vue';
import { MAX_LEASES } from '@shared/contract/leases';
import { computed, useTemplateRef } from 'vue';
import type { Actions } from '../../actions/use-actions';
import { writeRefusal } from '../../connection/refusal';
import { failureText } from '../../i18n/failure-text';
import { t } from '../../i18n/text';
import UiBadge from '../../ui/UiBadge.vue';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiSearchInput from '../../ui/form/UiSearchInput.vue';
import { formatClock, formatNumber } from '../../words/format';
import { useLeases } from './store';

/** How many leases exist, whether that is current, and the button for a new one. */
const { length, stale, actions } = defineProps<{
  actions: Actions<number>;
  length: number;
  stale: boolean;
}>();
const emit = defineEmits<{ grant: [] }>();
const leases = useLeases();
const search = useTemplateRef<{ readonly focus: () => void }>('search');
defineExpose({ focusSearch: () => search.value?.focus() });

const count = computed(() => {
  const all = leases.state?.count ?? 0;
  const shown = { n: formatNumber(MAX_LEASES), all: formatNumber(all) };
  if (leases.search.trim() === '' && all > MAX_LEASES) return t('leases.first', shown);
  if (leases.search.trim() === '') return t('leases.count', { n: formatNumber(all) }, all);
  return t('leases.countOf', { n: formatNumber(length), all: formatNumber(all) });
});
/** Fewer leases load so quickly that their count would only flash up. */
const UNREAD_TOLD = 100;
const unread = computed(() => leases.state?.unread ?? 0);
/** Why the list may be out of date; null when it is current. */
const doubt = computed(() => {
  const phase = leases.state?.phase;
  if (stale) return t('leases.staleLink');
  if (phase?.kind !== 'failing') return null;
  return t('leases.staleHint', {
    since: formatClock(phase.since),
    reason: failureText(phase.failure).what,
  });
});
</script>

<template>
  <div
    role="toolbar"
    :aria-label="t('leases.toolbar')"
    class="flex min-h-10 items-center gap-2 border-b border-line px-3 py-1.5"
  >
    <h1 class="text-base font-semibold">{{ t('leases.title') }}</h1>
    <span
      v-if="leases.state && (leases.state.phase.kind === 'live' || leases.state.count > 0)"
      class="text-sm text-ink-muted"
      role="status"
      >{{ count }}</span
    >
    <span
      v-if="doubt !== null"
      :data-hint="doubt"
      tabindex="0"
      class="rounded-sm"
      :aria-label="doubt"
      role="img"
    >
      <UiBadge tone="warn" :icon="Clock">{{ t('leases.stale') }}</UiBadge>
    </span>
    <span class="min-w-0 flex-1 truncate text-sm text-ink-muted">{{
      unread > UNREAD_TOLD ? t('leases.unread', { n: formatNumber(unread) }) : ''
    }}</span>
    <UiSearchInput
      ref="search"
      v-model="leases.search"
      mono
      class="w-64 min-w-28 shrink"
      :label="t('leases.search')"
      :placeholder="t('leases.searchHint')"
    />
    <UiButton
      class="destroys"
      :icon="Trash2"
      :disabled="length === 0 || actions.disabledReason('revokeShown', length) !== null"
      :data-hint="actions.disabledReason('revokeShown', length)"
      @click="actions.run('revokeShown', length)"
      >{{ t('leases.revokeShown.open') }}</UiButton
    >
    <UiButton variant="primary" :icon="Plus" :refusal="writeRefusal()" @click="emit('grant')">{{
      t('leases.grant.open')
    }}</UiButton>
  </div>
</template>
