<script setup lang="ts">
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { KeyValue } from '@shared/contract/keys';
import { computed, defineAsyncComponent, ref, shallowRef } from 'vue';
import ClusterLine from '../../../connection/ClusterLine.vue';
import { t } from '../../../i18n/text';
import type { Sender } from '../../../rpc/wire';
import UiButton from '../../../ui/buttons/UiButton.vue';
import { linesOf, MAX_LINES } from '../../../ui/editor/line-count';
import { useDecoded } from '../../../values/decoded';
import { maskedText } from '../../../values/masked';
import { stoppedText } from '../../../values/stopped-text';
import { isText } from '../../../values/value-mode';
import { contentOf, type Draft, mergedDraft, originOf, routeOf, textLike } from '../drafts/drafts';
import ConflictDialog from './ConflictDialog.vue';
import ConflictSecrets from './ConflictSecrets.vue';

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

/** The engine judges the edit and what it began from like any value of the key. */
function judged(bytes: () => Uint8Array | null | undefined) {
  const pair = computed(() => ({ key: draft.key, value: bytes() ?? new Uint8Array(0) }));
  return useDecoded(connection, () => pair.value).now;
}
const [mine, origin] = [judged(() => contentOf(draft)), judged(() => originOf(draft))];
const masks = computed(() => {
  const maskOf = (side: typeof mine.value) =>
    side && maskedText(side, draft.mode === 'json' ? 'json' : 'text');
  return { mine: maskOf(mine.value), theirs: maskOf(now.value), origin: maskOf(origin.value) };
});
const hasSecrets = computed(() => Object.values(masks.value).some((mask) => mask !== null));
const isRevealed = ref(false);
const isMasked = computed(() => hasSecrets.value && !isRevealed.value);

/** The three texts of a merge, and the key that it would be an edit of; null when they cannot be merged. */
const mergeable = computed(() => {
  const [base, other] = [originOf(draft), now.value];
  if (
    !base ||
    !draft.bytes ||
    draft.mode === 'hex' ||
    draft.charset ||
    other?.steps.length !== route.value.steps.length
  )
    return null;
  if (![base, draft.bytes, other.content].every(isText)) return null;
  const texts = { base: textLike(draft, base), mine: draft.text, theirs: textLike(draft, other.content) };
  return Object.values(texts).some((text) => linesOf(text) > MAX_LINES) ? null : { texts, other };
});
/** Stays as it was when the merge began. A later change is a new conflict. */
const merging = shallowRef<typeof mergeable.value>(null);

function merged(text: string): void {
  if (!merging.value) return;
  const edit = mergedDraft(draft, merging.value.other, text);
  const isHidden = isMasked.value && (draft.isHidden === true || merging.value.other.masked !== undefined);
  emit('merged', edit && isHidden ? { ...edit, isHidden } : edit);
}
</script>

<template>
  <MergeDialog
    v-if="merging"
    v-bind="merging.texts"
    :is-masked="isMasked"
    @merged="merged"
    @close="merging = null"
  >
    <ConflictSecrets v-if="hasSecrets" :is-masked="isMasked" @toggle="isRevealed = !isRevealed" />
  </MergeDialog>
  <ConflictDialog
    v-else-if="(now || !theirs) && mine && origin"
    open
    :draft="draft"
    :theirs="now && { ...now.of, value: now.content }"
    :masks="isMasked ? masks : undefined"
    :sender="sender"
    :busy="busy"
    :error="error"
    :can-merge="mergeable !== null"
    @update:open="emit('close')"
    @keep-mine="emit('keepMine', now?.of ?? null)"
    @take-theirs="emit('takeTheirs')"
    @merge="merging = mergeable"
  >
    <ClusterLine class="-order-1" :connection="connection" />
    <template #secrets>
      <ConflictSecrets v-if="hasSecrets" :is-masked="isMasked" @toggle="isRevealed = !isRevealed" />
    </template>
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
