<script setup lang="ts">
import type { ListedDrill } from '@shared/contract/drills';
import { computed, ref, useId } from 'vue';
import { useAttempt } from '../../actions/attempt';
import { problemText } from '../../i18n/problem-text';
import { t } from '../../i18n/text';
import { engine } from '../../rpc/engine';
import { preferences } from '../../settings/preferences';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiField from '../../ui/form/UiField.vue';
import UiSelect from '../../ui/form/UiSelect.vue';
import UiTextInput from '../../ui/form/UiTextInput.vue';
import UiDialog from '../../ui/overlays/UiDialog.vue';
import UiFailure from '../../ui/UiFailure.vue';
import { useDrills } from './store';

/** Asks for the user's program and a drill, and starts both. It remembers the last answers. */
const { listed } = defineProps<{ listed: readonly ListedDrill[] }>();
const emit = defineEmits<{ close: [] }>();
const drills = useDrills();
const { busy, error, attempt } = useAttempt();
const form = useId();

const command = ref(preferences.get('program.command') ?? '');
const folder = ref(preferences.get('program.folder') ?? '');
const last = listed.find(({ id }) => id === preferences.get('program.drill'));
const drill = ref(last?.id ?? drills.chosen);
const options = computed(() => listed.map(({ id, title }) => ({ value: id, label: title })));
const mistakes = ref<{ command?: string; folder?: string; drill?: string }>({});

/** As in the list, an edit counts before it is saved. */
async function readChosen() {
  const saved = (await engine.drills.reload()).find(({ id }) => id === drill.value);
  const yaml = drills.drafts.get(drill.value)?.yaml ?? saved?.yaml;
  return yaml === undefined ? { script: null, problems: [] } : engine.drills.read({ yaml });
}

const start = () =>
  attempt(async () => {
    const program = { kind: 'shell', command: command.value.trim(), folder: folder.value.trim() } as const;
    const { script, problems } = await readChosen();
    mistakes.value = {
      ...(!program.command && { command: t('program.noCommand') }),
      ...(!program.folder && { folder: t('program.noFolder') }),
      ...(!script && { drill: problems[0] ? problemText(problems[0]) : t('program.gone') }),
    };
    if (!script || !program.command || !program.folder) return;
    preferences.set('program.command', program.command);
    preferences.set('program.folder', program.folder);
    preferences.set('program.drill', drill.value);
    await drills.begin({ script, nodes: script.nodes, etcdPath: null, isStepwise: false, program });
  });
</script>

<template>
  <UiDialog
    :open="true"
    :title="t('program.title')"
    :description="t('program.about')"
    @update:open="emit('close')"
  >
    <form :id="form" class="flex flex-col gap-3" @submit.prevent="start">
      <UiField
        v-slot="field"
        :label="t('program.command')"
        :hint="t('program.commandHint')"
        :error="mistakes.command"
      >
        <UiTextInput v-bind="field" v-model="command" mono placeholder="npm start" />
      </UiField>
      <UiField
        v-slot="field"
        :label="t('program.folder')"
        :hint="t('program.folderHint')"
        :error="mistakes.folder"
      >
        <UiTextInput v-bind="field" v-model="folder" mono placeholder="~/my-service" />
      </UiField>
      <UiField v-slot="{ id }" :label="t('program.drill')" :error="mistakes.drill">
        <UiSelect :id="id" v-model="drill" :options="options" :label="t('program.drill')" />
      </UiField>
      <UiFailure v-if="error !== null" :error="error" />
    </form>
    <template #footer>
      <UiButton @click="emit('close')">{{ t('ui.cancel') }}</UiButton>
      <UiButton variant="primary" type="submit" :form="form" :busy="busy">{{ t('program.run') }}</UiButton>
    </template>
  </UiDialog>
</template>
