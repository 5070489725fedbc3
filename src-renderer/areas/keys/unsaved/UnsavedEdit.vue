<script setup lang="ts">
import { Copy, Undo2 } from '@lucide/vue';
import { toText } from '@shared/bytes';
import { computed, onScopeDispose, ref } from 'vue';
import { isSameConnection } from '../../../connection/choice';
import { useConnection } from '../../../connection/current';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiDisclosure from '../../../ui/UiDisclosure.vue';
import KeyText from '../../../values/KeyText.vue';
import { withMarks } from '../../../values/key-text';
import { copyDraft } from '../actions/copy';
import { asReadOf } from '../drafts/drafts';
import type { KeptDraft } from '../drafts/kept-drafts';

/**
 * An unsaved edit in the list. It opens in the pane, where it can be discarded. If its connection is gone, its text is shown
 * here, to copy or discard; so is what was typed as a new key there.
 */
const { edit } = defineProps<{ edit: KeptDraft }>();
const emit = defineEmits<{ open: []; discard: [] }>();
const current = useConnection();
const { connection } = edit;
const key = toText(edit.draft.key);

const listed = computed(() => current.find(connection));
const isShown = computed(() => isSameConnection(connection, current.ref));
/** What became of the key since the edit started; null while unknown, or when it is unchanged. */
const since = ref<'deleted' | 'changed' | null>(null);
const note = computed(() => {
  const name = listed.value?.name ?? edit.connectionName;
  if (edit.form !== null) return t('keys.unsaved.removedNew', { name });
  if (current.isRemoved(connection)) return t('keys.unsaved.removed', { name });
  if (!isShown.value) return name;
  return since.value && t(`keys.unsaved.${since.value}`);
});

/** Asks only the cluster that is shown: others may be stopped or far away. */
async function compare(): Promise<void> {
  const { base, key: path } = edit.draft;
  if (!base || !isShown.value) return;
  const asked = { connection, key: path };
  const options = { signal: abort.signal };
  try {
    if (await engine.keys.isAt({ ...asked, ...asReadOf(base) }, options)) return;
    const now = await engine.keys.get({ ...asked, revision: null, unasked: true }, options);
    since.value = now.current ? 'changed' : 'deleted';
  } catch {
    // The pane says what is wrong when the key is opened.
  }
}
const abort = new AbortController();
onScopeDispose(() => abort.abort());
void compare();
</script>

<template>
  <li :aria-label="withMarks(key)">
    <component
      :is="listed ? 'button' : 'div'"
      :type="listed ? 'button' : undefined"
      class="flex w-full min-w-0 flex-col px-3 py-2 text-left"
      :class="listed ? 'hover:bg-hover' : 'pb-1'"
      @click="listed && emit('open')"
    >
      <span class="line-clamp-3 font-mono text-xs break-all"><KeyText :text="key" /></span>
      <span v-if="edit.folder" class="text-xs text-ink-muted">{{ t('keys.unsaved.folder') }}</span>
      <span v-if="note" class="w-full truncate text-xs text-ink-muted">{{ note }}</span>
    </component>
    <div v-if="!listed" class="px-3 pb-2">
      <UiDisclosure :label="t('keys.unsaved.look')">
        <pre
          tabindex="0"
          role="group"
          class="max-h-40 overflow-auto rounded-md border border-line bg-sunken p-2 font-mono text-xs break-all whitespace-pre-wrap select-text"
          :aria-label="t('keys.unsaved.value', { key: withMarks(key) })"
          >{{ edit.draft.text }}</pre>
        <div class="mt-2 flex justify-end gap-1.5">
          <UiButton size="sm" :icon="Copy" @click="copyDraft(edit.draft)">{{
            t('keys.key.copyValue')
          }}</UiButton>
          <UiButton size="sm" variant="ghost" :icon="Undo2" @click="emit('discard')">
            {{ t('keys.key.discard') }}
          </UiButton>
        </div>
      </UiDisclosure>
    </div>
  </li>
</template>
