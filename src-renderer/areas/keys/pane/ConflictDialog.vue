<script setup lang="ts">
import type { KeyValue } from '@shared/contract/keys';
import { leaseText } from '@shared/lease-id';
import { computed, ref, watch } from 'vue';
import { t } from '../../../i18n/text';
import WriteCancel from '../../../members/WriteCancel.vue';
import type { Sender } from '../../../rpc/wire';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import UiDiff from '../../../ui/UiDiff.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import { formatNumber } from '../../../words/format';
import { contentOf, type Draft, isOfOtherHistory } from '../drafts/drafts';
import { isText, showValue, type ValueMode } from '../../../values/value-mode';

/** Both versions of a key that two people edited, and the choice between them. Writes nothing before that. */
const { draft, theirs, masks, sender, busy, error, canMerge } = defineProps<{
  draft: Draft;
  /** The key as the cluster has it; null when it was deleted. */
  theirs: KeyValue | null;
  /** What to show in place of each side that has secrets. */
  masks?: Readonly<Record<'mine' | 'theirs', string | null>> | undefined;
  sender: Sender;
  busy: boolean;
  error: unknown;
  canMerge?: boolean | undefined;
}>();
const emit = defineEmits<{ keepMine: []; takeTheirs: []; merge: [] }>();
const open = defineModel<boolean>('open', { required: true });

const NOTHING = new Uint8Array(0);
const sides = computed(() => {
  const [mine, other] = [contentOf(draft) ?? NOTHING, theirs?.value ?? NOTHING];
  const asHex = ![mine, other].every(isText);
  const textsIn = (mode: ValueMode) => [other, mine].map((value) => showValue(value, mode).text);
  // In formatted JSON, a change in one field is one line. But if both format to the same text, the diff would
  // be empty.
  const laidOut = !asHex && draft.mode === 'json' ? textsIn('json') : [];
  const json = laidOut[0] !== laidOut[1] || (masks !== undefined && laidOut.length > 0);
  const [before = '', after = ''] = json ? laidOut : textsIn(asHex ? 'hex' : 'text');
  return {
    before: masks?.theirs ?? before,
    after: masks?.mine ?? after,
    asHex,
    language: json ? ('json' as const) : ('text' as const),
  };
});
/** Whether a side has more than a small window shows at once: lines that it would wrap, or many of them. */
const isLarge = computed(() =>
  [sides.value.before, sides.value.after].some((text) => /.{45}|(?:\n.*){12}/.test(text)),
);
const title = computed(() => {
  if (!theirs) return t('keys.conflict.titleDeleted');
  const isOther = draft.base !== null && isOfOtherHistory(draft.base, theirs);
  return isOther ? t('keys.changed.history') : t('keys.conflict.title');
});
const revision = computed(() => (theirs ? formatNumber(theirs.modRevision) : null));
const theirName = computed(() =>
  revision.value === null
    ? t('keys.conflict.theirsDeleted')
    : t('keys.conflict.theirs', { revision: revision.value }),
);

/** A save keeps the lease that the key has now, which the diff does not show. */
const leaseNote = computed(() => {
  const lease = theirs?.lease ?? null;
  if (lease === (draft.base?.lease ?? null)) return null;
  return lease === null
    ? t('keys.conflict.losesLease')
    : t('keys.conflict.takesLease', { lease: leaseText(lease) });
});

/** Whether it changed again while the dialog was open. */
const again = ref(false);
watch([open, () => theirs?.modRevision], ([now], [before]) => {
  again.value = now && before;
});
</script>

<template>
  <UiDialog
    v-model:open="open"
    :size="isLarge ? 'xl' : 'lg'"
    :title="title"
    :description="t('keys.conflict.text')"
  >
    <div class="flex flex-col gap-2">
      <p v-if="again" class="text-sm text-warn" role="status">{{ t('keys.conflict.again') }}</p>
      <p v-if="leaseNote" class="text-sm text-warn">{{ leaseNote }}</p>
      <slot />
      <p v-if="sides.asHex" class="text-sm text-ink-muted">{{ t('keys.conflict.hex') }}</p>
      <!-- As high as the diff, up to what the window leaves. -->
      <div class="flex max-h-[calc(var(--window-height)-308px)] min-h-16 flex-col">
        <UiDiff
          layout="sides"
          :before="sides.before"
          :after="sides.after"
          :before-label="theirName"
          :after-label="t('keys.conflict.mine')"
          :language="sides.language"
        />
      </div>
      <slot name="secrets" />
      <UiFailure v-if="error" :error="error" />
      <p class="text-xs text-ink-faint">
        {{
          revision === null ? t('keys.conflict.keepMineNew') : t('keys.conflict.keepMineHint', { revision })
        }}
      </p>
    </div>
    <template #footer>
      <WriteCancel v-if="busy" :sender="sender" sent @leave="open = false" />
      <UiButton v-else class="mr-auto" @click="open = false">{{ t('keys.conflict.edit') }}</UiButton>
      <UiButton @click="emit('takeTheirs')">{{ t('keys.conflict.takeTheirs') }}</UiButton>
      <UiButton :busy="busy" @click="emit('keepMine')">{{ t('keys.conflict.keepMine') }}</UiButton>
      <UiButton v-if="canMerge" variant="primary" :disabled="busy" @click="emit('merge')">{{
        t('values.merge.open')
      }}</UiButton>
    </template>
  </UiDialog>
</template>
