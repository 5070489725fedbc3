<script setup lang="ts">
import { bytesEqual, toText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { ConnectionSource } from '@shared/contract/sources';
import { computed, ref, useId } from 'vue';
import { openReview } from '../../../changes/review';
import KeyInput from '../../../connection/KeyInput.vue';
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiField from '../../../ui/form/UiField.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import KeyText from '../../../values/KeyText.vue';
import { announceFailure } from '../../../words/announce';
import { formatNumber } from '../../../words/format';
import { prefixOf } from '../view/paths';
import { useKeys } from '../view/store';
import { exampleOf, type Moved, readDestination } from './destination';
import { followMove } from './follow-move';

/** Asks where a key, a folder or the picked keys go, and opens the review of that move. */
const {
  connection,
  source,
  of,
  count = 1,
  onMoved,
} = defineProps<{
  connection: ConnectionRef;
  /** Its prefix is what the user replaces. */
  source: ConnectionSource;
  of: Moved;
  /** How many keys are picked. */
  count?: number;
  /** Not an event, because the move ends after this dialog. */
  onMoved?: () => void;
}>();
const open = defineModel<boolean>('open', { required: true });
const keys = useKeys();
const { view } = keys;
const form = useId();

const from = source.prefix;
const delimiters = view?.delimiters.value ?? [];
const title = computed(() => t(`selection.move.title.${of}`, { n: formatNumber(count) }, count));
/** The last part of the name is selected, as in a file manager. */
const nameStart = of === 'selection' ? 0 : toText(prefixOf(from.subarray(0, -1), delimiters)).length;
const text = ref(toText(from));
const tried = ref(false);
const to = computed(() => {
  const read = readDestination(text.value, { of, from, delimiters });
  return typeof read !== 'string' && bytesEqual(read, from) ? t('selection.move.same') : read;
});

function submit(): void {
  tried.value = true;
  if (typeof to.value === 'string') return;
  const move = { connection, from, to: to.value, isKey: of === 'key' };
  open.value = false;
  openReview({
    title: title.value,
    request: { kind: 'move', source, to: move.to, collisions: 'stop' },
    onApplied() {
      onMoved?.();
      if (view) followMove(move, keys, view).catch(announceFailure);
    },
  });
}
</script>

<template>
  <UiDialog v-model:open="open" :title="title" :description="t('selection.move.text')">
    <form :id="form" class="flex flex-col gap-3" novalidate @submit.prevent="submit">
      <p
        v-if="from.length > 0"
        class="max-h-32 overflow-y-auto rounded-md border border-line bg-sunken px-2 py-1.5 font-mono text-xs break-all select-text"
      >
        <KeyText :text="toText(from)" />
      </p>
      <UiField
        v-slot="field"
        class="wrap-anywhere"
        :label="t(of === 'selection' ? 'selection.move.folder' : 'selection.move.name')"
        :hint="of === 'key' ? undefined : exampleOf(from, to)"
        :error="tried && typeof to === 'string' ? to : null"
      >
        <KeyInput v-bind="field" v-model="text" :connection="connection" :select-from="nameStart" />
      </UiField>
    </form>
    <template #footer>
      <UiButton @click="open = false">{{ t('ui.cancel') }}</UiButton>
      <UiButton variant="primary" type="submit" :form="form">{{ t('selection.review') }}</UiButton>
    </template>
  </UiDialog>
</template>
