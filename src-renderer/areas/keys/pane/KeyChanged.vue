<script setup lang="ts">
import { computed } from 'vue';
import { t } from '../../../i18n/text';
import UiBanner from '../../../ui/UiBanner.vue';
import UiButton from '../../../ui/buttons/UiButton.vue';
import { formatNumber } from '../../../words/format';
import { type Draft, isOfOtherHistory } from '../drafts/drafts';
import type { KeyState } from './open-key';

/** Warns when the open key differs from what the user thinks it is. */
const { state, draft, outdated, endedLease, readOnly } = defineProps<{
  state: KeyState;
  draft: Draft | null;
  outdated: boolean;
  /** The key's lease, if it is known to have ended. Somebody may have deleted the key before that. */
  endedLease: string | null;
  readOnly: boolean;
}>();
const emit = defineEmits<{ compare: []; takeTheirs: []; again: []; close: [] }>();

const said = computed(() => {
  if (state.kind === 'absent') {
    if (draft) return draft.base ? ('deletedMeanwhile' as const) : null;
    return state.last ? ('gone' as const) : ('absent' as const);
  }
  return draft && outdated ? ('changed' as const) : null;
});
/** Whether the key differs because it is of another history, and not because somebody changed or deleted it. */
const isOtherHistory = computed(() => {
  if (state.kind === 'unread') return false;
  const before = draft ? draft.base : state.kind === 'absent' ? state.last : null;
  const now =
    state.kind === 'there' ? state.now : { modRevision: state.revision, clusterId: state.clusterId };
  return before !== null && isOfOtherHistory(before, now);
});
const deletedText = computed(() => {
  if (isOtherHistory.value) return t('keys.changed.historyDeleted');
  if (endedLease !== null) return t('keys.changed.deletedByLease', { lease: endedLease });
  return draft?.base?.lease ? t('keys.changed.deletedLeased') : t('keys.changed.deletedText');
});
const goneText = computed(() => {
  if (isOtherHistory.value) return t('keys.changed.historyGone');
  return endedLease === null
    ? t('keys.changed.goneText')
    : t('keys.changed.goneByLease', { lease: endedLease });
});
const revision = computed(() => (state.kind === 'there' ? formatNumber(state.now.modRevision) : ''));
const changedText = computed(() => {
  if (!draft?.base) return t('keys.changed.textNew');
  const base = formatNumber(draft.base.modRevision);
  return isOtherHistory.value
    ? t('keys.changed.historyText', { base, revision: revision.value })
    : t('keys.changed.text', { base });
});
</script>

<template>
  <UiBanner
    v-if="said === 'changed'"
    tone="warn"
    :title="isOtherHistory ? t('keys.changed.history') : t('keys.changed.title', { revision })"
    :text="changedText"
  >
    <template #actions>
      <UiButton size="sm" @click="emit('compare')">{{ t('keys.changed.compare') }}</UiButton>
      <UiButton size="sm" @click="emit('takeTheirs')">{{ t('keys.changed.theirs') }}</UiButton>
    </template>
  </UiBanner>
  <UiBanner
    v-else-if="said === 'deletedMeanwhile'"
    tone="warn"
    :title="isOtherHistory ? t('keys.changed.history') : t('keys.changed.deleted')"
    :text="deletedText"
  />
  <UiBanner v-else-if="said === 'gone'" tone="info" :title="t('keys.changed.gone')" :text="goneText">
    <template #actions>
      <UiButton size="sm" :disabled="readOnly" @click="emit('again')">{{ t('keys.changed.again') }}</UiButton>
      <UiButton size="sm" variant="ghost" @click="emit('close')">{{ t('ui.close') }}</UiButton>
    </template>
  </UiBanner>
  <UiBanner
    v-else-if="said === 'absent'"
    tone="info"
    :title="t('keys.changed.absent')"
    :text="t('keys.changed.absentText')"
  >
    <template #actions>
      <UiButton size="sm" :disabled="readOnly" @click="emit('again')">{{ t('keys.changed.again') }}</UiButton>
      <UiButton size="sm" variant="ghost" @click="emit('close')">{{ t('ui.close') }}</UiButton>
    </template>
  </UiBanner>
</template>
