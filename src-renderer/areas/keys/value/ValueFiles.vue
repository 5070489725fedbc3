<script setup lang="ts">
import { FileDown, FileUp, Paperclip } from '@lucide/vue';
import type { KeyValue } from '@shared/contract/keys';
import { computed } from 'vue';
import { registerCommands } from '../../../actions/commands';
import { useActions } from '../../../actions/use-actions';
import { toWriteKey } from '../../../connection/needs';
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiMenu from '../../../ui/overlays/UiMenu.vue';
import { loadValue, saveValue } from './value-files';
import type { ValueView } from './value-view';

/** Loads the value of the open key from a file, as an unsaved edit, or saves it in one. */
const { view } = defineProps<{ view: ValueView }>();
const emit = defineEmits<{ load: [value: Uint8Array, seen: KeyValue] }>();

const named = (id: 'load' | 'save' | 'saveDecoded') => ({
  id: `file.${id}`,
  section: 'file',
  title: () => t(`values.file.${id}`),
  command: () => t(`values.file.${id}`),
});
async function load(seen: KeyValue): Promise<void> {
  const value = await loadValue();
  if (value) emit('load', value, seen);
}
const actions = useActions<NonNullable<ValueView['now']['value']>>('keys', [
  {
    ...named('load'),
    icon: FileUp,
    writes: true,
    needs: ({ of }) => toWriteKey(of.key),
    run: ({ of }) => void load(of),
  },
  { ...named('save'), icon: FileDown, run: ({ of }) => saveValue(of.key, of.value) },
  {
    ...named('saveDecoded'),
    icon: FileDown,
    applies: ({ steps }) => steps.length > 0,
    run: ({ of, content, language }) => saveValue(of.key, content, `.${language ?? 'decoded'}`),
  },
]);
registerCommands(() => actions.commands(t('keys.command.group'), view.now.value));
const items = computed(() => (view.now.value ? actions.menu(view.now.value) : []));
</script>

<template>
  <UiMenu v-if="items.length > 0" :label="t('values.file.title')" :items="items" align="end">
    <template #trigger>
      <UiButton size="sm" variant="ghost" :icon="Paperclip">{{ t('values.file.title') }}</UiButton>
    </template>
  </UiMenu>
</template>
