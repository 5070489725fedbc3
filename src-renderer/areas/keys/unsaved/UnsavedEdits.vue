<script setup lang="ts">
import { PencilLine } from '@lucide/vue';
import { toText } from '@shared/bytes';
import { nextTick, ref, watch } from 'vue';
import { runCommand } from '../../../actions/commands';
import { nameOf } from '../../../connection/choice';
import { t } from '../../../i18n/text';
import UiPopover from '../../../ui/overlays/UiPopover.vue';
import { formatNumber } from '../../../words/format';
import type { KeptDraft } from '../drafts/kept-drafts';
import { useKeys } from '../view/store';
import UnsavedEdit from './UnsavedEdit.vue';

/** How many edits are unsaved besides the open one, with a list of them. Not there while there are none. */
const keys = useKeys();
const open = ref(false);
const idOf = ({ connection, draft, form, folder, orphan }: KeptDraft) =>
  form ?? folder ?? orphan ?? `${nameOf(connection)} ${toText(draft.key)}`;

// The next edit must not open the list by itself.
watch(
  () => keys.unopened.length === 0,
  () => (open.value = false),
);

/** Opened after the list has closed, so that the focus goes to the value and stays there. */
let chosen: KeptDraft | null = null;
function choose(edit: KeptDraft): void {
  chosen = edit;
  open.value = false;
}
async function onClosed(event: Event): Promise<void> {
  if (!chosen) return;
  const { connection, draft, folder } = chosen;
  chosen = null;
  if (folder) {
    keys.openSubtree(connection, draft.key);
    return;
  }
  event.preventDefault();
  keys.openKey(connection, draft.key);
  await nextTick();
  runCommand('keys.value');
}
</script>

<template>
  <div v-if="keys.unopened.length > 0" class="shrink-0 border-t border-line px-1.5 py-1 text-xs">
    <UiPopover v-model:open="open" :label="t('keys.unsaved.title')" align="start" @close-focus="onClosed">
      <template #trigger>
        <button
          type="button"
          class="flex h-5 max-w-full items-center gap-1.5 rounded-sm px-1.5 text-warn hover:bg-hover data-[state=open]:bg-hover"
        >
          <PencilLine class="size-3 shrink-0" aria-hidden="true" />
          <span class="truncate">{{
            t('keys.unsaved.count', { n: formatNumber(keys.unopened.length) }, keys.unopened.length)
          }}</span>
        </button>
      </template>
      <h2 class="shrink-0 border-b border-line px-3 py-2 font-semibold">{{ t('keys.unsaved.title') }}</h2>
      <ul class="min-h-0 divide-y divide-line overflow-y-auto">
        <UnsavedEdit
          v-for="edit in keys.unopened"
          :key="idOf(edit)"
          :edit="edit"
          @open="choose(edit)"
          @discard="keys.discard(edit)"
        />
      </ul>
    </UiPopover>
  </div>
</template>
