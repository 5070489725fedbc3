<script setup lang="ts">
import { bytesEqual, toText } from '@shared/bytes';
import { type ConnectionRef, presentOf } from '@shared/contract/base/connection-ref';
import type { ConnectionSource } from '@shared/contract/sources';
import { computed, ref, shallowRef, useId } from 'vue';
import { openReview } from '../../../changes/review';
import { isSameConnection } from '../../../connection/choice';
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiSwitch from '../../../ui/form/UiSwitch.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import { formatNumber } from '../../../words/format';
import TargetFields from '../copy/TargetFields.vue';
import { useKeys } from '../view/store';
import { exampleOf, readDestination } from './destination';

/** Asks for the folder and the connection that get a copy of a folder or of the picked keys, and opens the review. */
const { connection, source, count } = defineProps<{
  connection: ConnectionRef;
  /** Its prefix is what the user replaces. */
  source: ConnectionSource;
  /** How many keys are picked; omitted for a whole folder. */
  count?: number;
}>();
const open = defineModel<boolean>('open', { required: true });
const form = useId();

const from = source.prefix;
const delimiters = useKeys().view?.delimiters.value ?? [];
const isFolder = count === undefined;
const title = computed(() =>
  count === undefined
    ? t('contents.duplicate.title')
    : t('selection.copy.title', { n: formatNumber(count) }, count),
);
const target = shallowRef(presentOf(connection));
const text = ref(toText(from));
const keepLeases = ref(!isFolder);
const tried = ref(false);
const to = computed(() => {
  const read = readDestination(text.value, { of: 'selection', from, delimiters });
  const isOriginal =
    typeof read !== 'string' && bytesEqual(read, from) && isSameConnection(target.value, connection);
  return isOriginal ? t('contents.target.same') : read;
});

function submit(): void {
  tried.value = true;
  if (typeof to.value === 'string') return;
  open.value = false;
  openReview({
    title: title.value,
    request: {
      kind: 'copy',
      source,
      target: { connection: target.value, prefix: to.value },
      collisions: 'stop',
      keepLeases: keepLeases.value,
    },
  });
}
</script>

<template>
  <UiDialog v-model:open="open" :title="title">
    <form :id="form" class="flex flex-col gap-3" novalidate @submit.prevent="submit">
      <TargetFields
        v-model:connection="target"
        v-model:text="text"
        :original="from"
        :label="t(isFolder ? 'contents.duplicate.prefix' : 'selection.move.folder')"
        :hint="exampleOf(from, to)"
        :mistake="tried && typeof to === 'string' ? to : null"
      />
      <UiSwitch v-model="keepLeases" :label="t('selection.copy.keepLeases')" />
    </form>
    <template #footer>
      <UiButton @click="open = false">{{ t('ui.cancel') }}</UiButton>
      <UiButton variant="primary" type="submit" :form="form">{{ t('selection.review') }}</UiButton>
    </template>
  </UiDialog>
</template>
