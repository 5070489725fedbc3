<script setup lang="ts">
import { computed, ref } from 'vue';
import { commands, registerCommands } from '../actions/commands';
import { shortcutText } from '../actions/shortcut';
import { t } from '../i18n/text';
import UiDialog from '../ui/overlays/UiDialog.vue';

/** The keys of all commands that make sense now, and those that every list understands. */
const open = ref(false);
registerCommands(() => [
  {
    id: 'help.shortcuts',
    title: t('shell.shortcuts.title'),
    group: t('shell.shortcuts.help'),
    shortcut: 'Mod+/',
    run: () => (open.value = true),
  },
]);

interface Key {
  readonly does: string;
  readonly keys: readonly string[];
}
const inLists = computed((): readonly Key[] => [
  { does: t('shell.shortcuts.move'), keys: ['↑', '↓', 'Page Up', 'Page Down', 'Home', 'End'] },
  { does: t('shell.shortcuts.open'), keys: ['Enter'] },
  { does: t('shell.shortcuts.several'), keys: ['Shift+↑', 'Shift+↓', shortcutText('Mod+A')] },
  { does: t('shell.shortcuts.copy'), keys: [shortcutText('Mod+C')] },
  { does: t('shell.shortcuts.menu'), keys: ['Shift+F10'] },
  { does: t('shell.shortcuts.search'), keys: ['a…z'] },
]);

const groups = computed(() => {
  const all = new Map<string, Key[]>();
  for (const { title, group = t('shell.command.view'), shortcut } of commands.value) {
    if (shortcut === undefined) continue;
    all.set(group, [...(all.get(group) ?? []), { does: title, keys: [shortcutText(shortcut)] }]);
  }
  return [...all, [t('shell.shortcuts.lists'), inLists.value] as const];
});
</script>

<template>
  <UiDialog v-model:open="open" :title="t('shell.shortcuts.title')" size="lg">
    <div class="columns-2 gap-10 @max-[500px]:columns-1">
      <section v-for="[name, keys] in groups" :key="name" class="mb-5 break-inside-avoid">
        <h3 class="mb-1 font-medium text-ink-muted">{{ name }}</h3>
        <dl>
          <div v-for="{ does, keys: pressed } in keys" :key="does" class="flex items-center gap-3 py-0.5">
            <dt class="min-w-0 flex-1">{{ does }}</dt>
            <dd class="flex shrink-0 flex-wrap justify-end gap-1">
              <kbd v-for="each in pressed" :key="each">{{ each }}</kbd>
            </dd>
          </div>
        </dl>
      </section>
    </div>
  </UiDialog>
</template>
