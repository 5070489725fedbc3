<script setup lang="ts">
import { CANARY, canaryOf, isOfType, isSetting, propertiesOf, SCHEMA } from '@shared/patterns/config';
import { escapedOf } from '@shared/escaped-text';
import { computed, nextTick, ref, shallowRef, useTemplateRef } from 'vue';
import { registerCommands } from '../../../actions/commands';
import { formatList } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiSearchInput from '../../../ui/form/UiSearchInput.vue';
import UiTextInput from '../../../ui/form/UiTextInput.vue';
import UiConfirm from '../../../ui/overlays/UiConfirm.vue';
import UiMenu from '../../../ui/overlays/UiMenu.vue';
import UiBanner from '../../../ui/UiBanner.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import { compareTexts, shortened } from '../../../words/format';
import { type ConfigEditor, MAX_VALUE_LENGTH } from './editor';
import { problemText } from './problem-text';
import { readingOf } from './reading';
import SettingRow from './SettingRow.vue';

/** The keys of a configuration as a form. `apps` are those of its playground, which can try a change first. */
const { editor, apps } = defineProps<{ editor: ConfigEditor; apps: readonly string[] }>();

/** Settings that are shown at once, and how many deserve a filter. */
const [MAX, FEW] = [100, 10];
/** A choice of a select counts as this many characters, because its label is masked and shortened even while it is hidden. */
const CHOICE = 40;

const schema = computed(() => editor.shown(SCHEMA) ?? '');
const properties = computed(
  () => new Map([...propertiesOf(schema.value)].map(([name, property]) => [escapedOf(name), property])),
);
const names = computed(() => {
  const all = [...editor.entries.keys(), ...properties.value.keys()].filter(isSetting);
  return [...new Set([...all, ...editor.drafts.map(({ name }) => name)])].sort(compareTexts);
});
const filter = ref('');
const matching = computed(() =>
  names.value.filter((name) => name.toLowerCase().includes(filter.value.toLowerCase())),
);
/** How slow a setting is to draw, in characters: see `shortened`. In ASCII only lines and tabs count, and a value that is too long is not drawn. */
function weightOf(name: string): number {
  const text = readingOf(editor.saved(name)).plain ?? '';
  const drawn = text.length <= MAX_VALUE_LENGTH ? text : '';
  const characters = /\P{ASCII}/u.test(drawn) ? drawn.length : drawn.split(/[\n\t]/).length - 1;
  return Math.max(characters, CHOICE * (properties.value.get(name)?.enum?.length ?? 0));
}
/** Together they are no slower to draw than the slowest setting can be. */
const first = computed(() => {
  const taken = new Set<string>();
  let left = MAX_VALUE_LENGTH;
  for (const name of matching.value.slice(0, MAX)) {
    const weight = weightOf(name);
    if (weight > left) continue;
    left -= weight;
    taken.add(name);
  }
  return taken;
});
/** Nothing is saved unseen: edits show whatever the filter says. */
const shown = computed(() => names.value.filter((name) => first.value.has(name) || editor.draftOf(name)));
const otherProblems = computed(() =>
  editor.problemsBeside(shown.value).map(({ value, ...broken }) => {
    const problem = problemText(broken);
    if (value === undefined) return problem;
    return t('patterns.config.refused', {
      name: shortened(broken.name),
      value: editor.briefly(value),
      problem,
    });
  }),
);

/** A save that would break the JSON in these settings, while it waits for the user's answer. */
const doubted = shallowRef<{ readonly names: string; readonly send: () => void } | null>(null);
function save(triedBy?: string[]): void {
  if (editor.readOnly !== null) return;
  const isJson = (value: string | null) => isOfType.json(readingOf(value).plain ?? '');
  const broken = editor.drafts.filter(({ read, value }) => value !== null && isJson(read) && !isJson(value));
  const send = () => void editor.send(editor.drafts, triedBy);
  if (broken.length > 0)
    doubted.value = { names: shortened(formatList(broken.map(({ name }) => name))), send };
  else if (editor.drafts.length > 0) send();
}
registerCommands(() => [
  {
    id: 'patterns.save',
    group: t('patterns.title'),
    title: t('patterns.config.saveCommand'),
    shortcut: 'Mod+S',
    run: () => save(),
  },
]);

const list = useTemplateRef<HTMLElement>('list');
const newName = ref('');
async function add(): Promise<void> {
  const name = escapedOf(newName.value.trim());
  if (editor.shown(name) === null) editor.set(name, '');
  else filter.value = name;
  newName.value = '';
  await nextTick();
  list.value?.children[shown.value.indexOf(name)]?.querySelector('textarea')?.focus();
}

const canary = computed(() => (apps.length > 0 ? canaryOf(editor.saved(CANARY) ?? '') : null));
const stages = computed(() =>
  apps.slice(0, -1).map((id, index) => {
    const some = apps.slice(0, index + 1);
    return {
      kind: 'item' as const,
      id,
      label: formatList(some),
      run: () => save(some),
    };
  }),
);
</script>

<template>
  <div class="flex h-full min-h-0 flex-col">
    <div class="min-h-0 flex-1 overflow-y-auto py-1">
      <UiBanner
        v-if="canary"
        class="mx-3 my-1"
        tone="info"
        :title="t('patterns.config.canary', { apps: shortened(formatList(canary.apps)) })"
        :text="
          shortened(
            canary.edits.map(({ name, value }) => `${name}: ${editor.briefly(value)}`).join(', '),
            4000,
          )
        "
      >
        <template #actions>
          <UiButton
            size="sm"
            variant="primary"
            :disabled="editor.busy"
            :refusal="editor.readOnly"
            @click="editor.send([...canary.edits, editor.editOf(CANARY, null)])"
            >{{ t('patterns.config.promote') }}</UiButton
          >
          <UiButton
            size="sm"
            :disabled="editor.busy"
            :refusal="editor.readOnly"
            @click="editor.send([editor.editOf(CANARY, null)])"
            >{{ t('patterns.config.abort') }}</UiButton
          >
        </template>
      </UiBanner>
      <div v-if="names.length > FEW || filter" class="px-3 py-1">
        <UiSearchInput
          v-model="filter"
          :label="t('patterns.config.filter')"
          :placeholder="t('patterns.config.filter')"
        />
      </div>
      <p v-if="editor.readOnly" class="px-3 py-1 text-sm text-ink-muted">{{ editor.readOnly }}</p>
      <form id="settings" @submit.prevent="save()">
        <fieldset class="contents" role="none" :disabled="editor.readOnly !== null">
          <ul ref="list" :aria-label="t('patterns.config.label')">
            <SettingRow
              v-for="name in shown"
              :key="name"
              :editor="editor"
              :name="name"
              :property="properties.get(name)"
            />
          </ul>
        </fieldset>
      </form>
      <p v-if="matching.length > first.size" class="px-3 text-sm text-ink-muted">
        {{ t('patterns.config.hidden', { n: matching.length - first.size }) }}
      </p>
      <form class="flex max-w-72 gap-2 px-3 py-1" @submit.prevent="add">
        <UiTextInput
          v-model="newName"
          mono
          :label="t('patterns.config.newName')"
          :placeholder="t('patterns.config.newName')"
        />
        <UiButton type="submit" :disabled="newName.trim() === ''" :refusal="editor.readOnly">{{
          t('patterns.config.add')
        }}</UiButton>
      </form>
    </div>
    <div
      v-if="editor.drafts.length > 0 || editor.error || editor.refusal"
      class="sticky bottom-0 shrink-0 space-y-2 border-t border-line bg-surface px-3 py-2"
    >
      <UiFailure v-if="editor.error" :error="editor.error" />
      <div v-else-if="editor.refusal" class="text-sm text-danger" role="alert">
        {{ t(`patterns.config.${editor.refusal.kind}`) }}
        <p v-for="(problem, index) in otherProblems" :key="index">{{ problem }}</p>
      </div>
      <div v-if="editor.drafts.length > 0" class="flex flex-wrap gap-2">
        <UiButton
          type="submit"
          form="settings"
          variant="primary"
          :busy="editor.busy"
          :refusal="editor.readOnly"
          :data-hint="editor.readOnly ?? t('patterns.config.saveHint')"
          >{{ t('patterns.config.save', {}, editor.drafts.length) }}</UiButton
        >
        <UiMenu v-if="stages.length > 0 && !canary" :label="t('patterns.config.stage')" :items="stages">
          <template #trigger
            ><UiButton :disabled="editor.busy" :refusal="editor.readOnly">{{
              t('patterns.config.stage')
            }}</UiButton></template
          >
        </UiMenu>
        <UiButton variant="ghost" @click="editor.undo()">{{ t('patterns.config.discard') }}</UiButton>
      </div>
    </div>
    <UiConfirm
      v-if="doubted"
      open
      :title="t('patterns.config.brokenJson')"
      :text="t('patterns.config.brokenJsonText', { names: doubted.names })"
      :submit="t('keys.invalid.save')"
      @confirm="doubted.send"
      @update:open="doubted = null"
    />
  </div>
</template>
