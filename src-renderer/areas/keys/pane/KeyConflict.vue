<script setup lang="ts">
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { KeyValue } from '@shared/contract/keys';
import { computed, defineAsyncComponent, shallowRef } from 'vue';
import { t } from '../../../i18n/text';
import type { Sender } from '../../../rpc/wire';
import UiButton from '../../../ui/buttons/UiButton.vue';
import { linesOf, MAX_LINES } from '../../../ui/editor/line-count';
import { useDecoded } from '../../../values/decoded';
import { stoppedText } from '../../../values/stopped-text';
import { isText } from '../../../values/value-mode';
import { decodedOf, type Draft, originOf, routeOf, textLike, typed } from '../drafts/drafts';
import ConflictDialog from './ConflictDialog.vue';

/** A conflict from the comparison to the merge. Their value is decoded by the steps of the edit. */
const { connection, draft, theirs, sender, busy, error } = defineProps<{
  connection: ConnectionRef;
  draft: Draft;
  theirs: KeyValue | null;
  sender: Sender;
  busy: boolean;
  error: unknown;
}>();
const emit = defineEmits<{
  keepMine: [over: KeyValue | null];
  takeTheirs: [];
  merged: [draft: Draft | null];
  close: [];
}>();
const MergeDialog = defineAsyncComponent(() => import('../value/MergeDialog.vue'));

const route = shallowRef(routeOf(draft));
const { now, isFetching } = useDecoded(
  connection,
  () => theirs,
  () => route.value,
);

/** The three texts of a merge, and the key that it would be an edit of; null when they cannot be merged. */
const mergeable = computed(() => {
  const [base, other] = [originOf(draft), now.value];
  if (!base || !draft.bytes || draft.mode === 'hex' || other?.steps.length !== route.value.steps.length)
    return null;
  if (![base, draft.bytes, other.content].every(isText)) return null;
  const texts = { base: textLike(draft, base), mine: draft.text, theirs: textLike(draft, other.content) };
  return Object.values(texts).some((text) => linesOf(text) > MAX_LINES) ? null : { texts, other };
});
/** Stays as it was when the merge began. A later change is a new conflict. */
const merging = shallowRef<typeof mergeable.value>(null);

function merged(text: string): void {
  if (!merging.value) return;
  const { other } = merging.value;
  const next = typed(draft.key, other.of, draft.mode, text, decodedOf(other));
  emit('merged', next && { ...next, reformats: draft.reformats });
}
</script>

<template>
  <MergeDialog v-if="merging" v-bind="merging.texts" @merged="merged" @close="merging = null" />
  <ConflictDialog
    v-else-if="now || !theirs"
    open
    :draft="draft"
    :theirs="now && { ...now.of, value: now.content }"
    :sender="sender"
    :busy="busy"
    :error="error"
    :can-merge="mergeable !== null"
    @update:open="emit('close')"
    @keep-mine="emit('keepMine', now?.of ?? null)"
    @take-theirs="emit('takeTheirs')"
    @merge="merging = mergeable"
  >
    <p v-if="now?.stopped" class="flex items-center gap-2 text-sm text-ink-muted">
      {{ stoppedText(now.stopped) }}
      <UiButton
        v-if="now.stopped.why === 'unasked'"
        size="sm"
        :busy="isFetching"
        @click="route = { ...route, anySize: true }"
      >
        {{ t('values.showAnyway') }}
      </UiButton>
    </p>
  </ConflictDialog>
</template>
