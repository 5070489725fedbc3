<script setup lang="ts">
import { PLAYGROUND_PREFIX } from '@shared/contract/playground';
import { leaseText } from '@shared/lease-id';
import { computed } from 'vue';
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import KeyText from '../../../values/KeyText.vue';
import { shortened } from '../../../words/format';
import type { ConfigEditor, Draft } from './editor';

/** Shows what a rollback writes, because the history can move under the pointer. It is disabled once one of its keys changes. */
const { editor, title, edits } = defineProps<{
  editor: ConfigEditor;
  title: string;
  edits: readonly Draft[];
}>();
const emit = defineEmits<{ close: [] }>();

const MAX_SHOWN = 100;
/** The keys with a warning come first, so that a long list does not hide them. */
const shown = computed(() =>
  [...edits.filter(leaseWarning), ...edits.filter((edit) => !leaseWarning(edit))].slice(0, MAX_SHOWN),
);

const isOvertaken = computed(() => edits.some(editor.isOvertaken));

/** The fewer keys change, the more of each value is shown. Characters. */
const longest = computed(() => Math.max(60, Math.floor(1000 / edits.length)));

/** What becomes of a key's lease; null when it has none before and after. */
function leaseWarning({ value, lease, readLease }: Draft): string | null {
  if (value === null || editor.prefix.startsWith(PLAYGROUND_PREFIX)) return null;
  if (lease) return t('patterns.history.regainsLease', { lease: leaseText(lease) });
  if (readLease === undefined) return null;
  return t(lease === null ? 'patterns.history.losesLease' : 'patterns.history.keepsLease');
}

function confirm(): void {
  void editor.send(edits);
  emit('close');
}
</script>

<template>
  <UiDialog
    open
    :title="title"
    :description="t('patterns.history.rollBackText')"
    @update:open="emit('close')"
  >
    <p v-if="isOvertaken" class="mb-3 text-warn" role="alert">{{ t('patterns.history.overtaken') }}</p>
    <ul class="space-y-2 text-sm wrap-anywhere">
      <li v-for="edit in shown" :key="edit.name">
        <p class="font-mono font-medium"><KeyText :text="shortened(editor.prefix + edit.name)" /></p>
        <p class="text-ink-muted">
          <KeyText :text="editor.briefly(edit.read, longest, edit.value)" /> →
          <span v-if="edit.value === null" class="text-danger">{{ t('patterns.history.deleted') }}</span>
          <KeyText v-else class="text-ink" :text="editor.briefly(edit.value, longest, edit.read)" />
        </p>
        <p v-if="leaseWarning(edit)" class="text-warn">{{ leaseWarning(edit) }}</p>
      </li>
      <li v-if="edits.length > MAX_SHOWN" class="text-ink-muted">
        {{ t('patterns.history.more', { n: edits.length - MAX_SHOWN }) }}
      </li>
    </ul>
    <template #footer>
      <UiButton @click="emit('close')">{{ t('ui.cancel') }}</UiButton>
      <UiButton variant="primary" :disabled="isOvertaken" @click="confirm">{{
        t('patterns.history.rollBack')
      }}</UiButton>
    </template>
  </UiDialog>
</template>
