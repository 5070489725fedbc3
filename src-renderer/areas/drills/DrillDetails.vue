<script setup lang="ts">
import { Copy, Play, Presentation, Trash2 } from '@lucide/vue';
import type { YamlProblem } from '@shared/contract/base/yaml-problem';
import { type DrillReading, type ListedDrill, MAX_DRILL_LENGTH } from '@shared/contract/drills';
import { translatedDrill } from '@shared/drill-words';
import { computed, ref, shallowRef, watch } from 'vue';
import { usePendingActions } from '../../actions/pending-actions';
import { problemText } from '../../i18n/problem-text';
import { t } from '../../i18n/text';
import { engine } from '../../rpc/engine';
import { useEtcdOptions } from '../../toolchain/etcd-options';
import NoEtcd from '../../toolchain/NoEtcd.vue';
import { useToolchain } from '../../toolchain/toolchain';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiIconButton from '../../ui/buttons/UiIconButton.vue';
import type { Assistant } from '../../ui/editor/assistant';
import UiSegmented from '../../ui/form/UiSegmented.vue';
import UiSelect from '../../ui/form/UiSelect.vue';
import { showToast } from '../../ui/overlays/toast';
import UiConfirm from '../../ui/overlays/UiConfirm.vue';
import UiCodeEditor from '../../ui/UiCodeEditor.vue';
import UiFailure from '../../ui/UiFailure.vue';
import { copyAnnounced } from '../../words/announce';
import { wordsAfter } from './completion';
import DrillSteps from './DrillSteps.vue';
import { durationText, resultText } from './facts';
import { summaryLooks } from './outcome-looks';
import { useDrills } from './store';

/** One drill: what it does, its YAML, and how to run it. */
const { drill } = defineProps<{ drill: ListedDrill }>();
const drills = useDrills();
const toolchain = useToolchain();
const { run } = usePendingActions();

const draft = computed(() => drills.drafts.get(drill.id));
const yaml = computed({
  get: () => draft.value?.yaml ?? drill.yaml,
  set: (text) => {
    if (text === drill.yaml) drills.drafts.delete(drill.id);
    else drills.drafts.set(drill.id, { before: draft.value?.before ?? drill.yaml, yaml: text });
  },
});

const tooLong: YamlProblem = {
  kind: 'too-long',
  field: 'YAML',
  detail: String(MAX_DRILL_LENGTH),
  from: 0,
  to: 0,
  line: 1,
};
/** Null while the engine does not answer, which the window says. */
const read = async (text: string): Promise<DrillReading | null> =>
  text.length > MAX_DRILL_LENGTH
    ? { script: null, problems: [tooLong] }
    : engine.drills.read({ yaml: text }).catch(() => null);
const reading = shallowRef<DrillReading | null>(null);
watch(
  yaml,
  async (text) => {
    const now = await read(text);
    if (text === yaml.value) reading.value = now;
  },
  { immediate: true },
);
const script = computed(() => {
  const written = reading.value?.script;
  return written ? translatedDrill(written, drills.dictionary) : null;
});
const assistant: Assistant = {
  complete: wordsAfter,
  check: async (text) =>
    (await read(text))?.problems.map((problem) => ({ ...problem, message: problemText(problem) })) ?? [],
};

const tabs = computed(() =>
  (['steps', 'yaml'] as const).map((value) => ({ value, label: t(`drills.tab.${value}`) })),
);
const tab = ref(draft.value || drill.path ? 'yaml' : 'steps');
const sizes = computed(() =>
  [3, 4, 5, 6, 7, 8, 9].map((n) => ({ value: String(n), label: t('drills.nodes', { n }) })),
);
const size = ref('3');
/** It stays while the YAML has a mistake, so that typing does not reset the user's choice. */
const scripted = computed<number | undefined>((last) => script.value?.nodes ?? last);
watch(scripted, (nodes) => (size.value = String(nodes)));
const etcds = useEtcdOptions();
const etcdPath = ref<string | null>(null);

/** The text to run. Another program may have changed or deleted the file since it was listed; the list then shows that. */
async function latestYaml(): Promise<string | undefined> {
  const { id, path } = drill;
  if (draft.value || !path) return yaml.value;
  const found = (await engine.drills.reload()).find((each) => each.id === id);
  if (!found) showToast({ tone: 'warn', title: t('drills.gone', { file: id }) });
  return found?.yaml;
}

const start = (isStepwise: boolean) =>
  run('read drill', async () => {
    const [shownNodes, chosenNodes] = [scripted.value, Number(size.value)];
    const text = await latestYaml();
    const latest = text === undefined ? null : (await read(text))?.script;
    if (!latest) return;
    const nodes = latest.nodes === shownNodes ? chosenNodes : latest.nodes;
    await drills.start({ id: drill.id, script: latest, nodes, etcdPath: etcdPath.value, isStepwise });
  });

const save = () =>
  run('save drill', async () => {
    const [{ id, path }, saved] = [drill, draft.value];
    if (!saved) return;
    drills.chosen = (await engine.drills.save({ id, ...saved })).id;
    if (path && drills.chosen !== id)
      showToast({
        tone: 'warn',
        title: t('drills.savedCopy', { file: drills.chosen }),
        text: t('drills.savedCopyText', { file: id }),
      });
    const typedSince = drills.drafts.get(id)?.yaml ?? saved.yaml;
    drills.drafts.delete(id);
    if (typedSince !== saved.yaml) drills.drafts.set(drills.chosen, { before: saved.yaml, yaml: typedSince });
  });
const isDeleting = ref(false);
const remove = (id: string) =>
  run('delete drill', () => engine.drills.remove({ id }).then(() => drills.drafts.delete(id)));
</script>

<template>
  <section
    class="flex max-w-4xl min-w-0 flex-1 flex-col gap-3 overflow-y-auto px-6 py-4"
    :aria-label="drill.title"
  >
    <header>
      <h2 class="text-xl font-semibold">{{ script?.title ?? drill.title }}</h2>
      <p class="min-h-5 text-ink-muted">{{ script?.about }}</p>
      <p
        v-if="!draft && drill.seconds !== null"
        class="flex flex-wrap items-center gap-x-4 pt-1 text-sm text-ink-muted"
      >
        <span>{{ t('drills.takes', { duration: durationText(drill.seconds) }) }}</span>
        <span v-if="drill.last" class="flex items-center gap-1">
          <component
            :is="summaryLooks[drill.last.summary].icon"
            class="size-4 shrink-0"
            :class="summaryLooks[drill.last.summary].tone"
            aria-hidden="true"
          />{{ resultText(drill.last) }}
        </span>
      </p>
    </header>
    <UiFailure v-if="drill.failure" :error="drill.failure" />
    <NoEtcd v-else-if="toolchain.ready === false" />
    <div v-else class="flex flex-wrap items-center gap-2">
      <UiButton variant="primary" :icon="Presentation" :disabled="!script" @click="start(true)">{{
        t('drills.present')
      }}</UiButton>
      <UiButton :icon="Play" :disabled="!script" @click="start(false)">{{ t('drills.run') }}</UiButton>
      <div class="w-28"><UiSelect v-model="size" :options="sizes" :label="t('drills.size')" /></div>
      <div class="w-44">
        <UiSelect
          :model-value="etcdPath ?? toolchain.state?.preferred ?? ''"
          :options="etcds"
          :label="t('drills.etcd')"
          @update:model-value="etcdPath = $event"
        />
      </div>
    </div>
    <p class="text-sm text-ink-muted">{{ t('drills.how') }}</p>
    <div class="flex items-center gap-2 border-t border-line pt-3">
      <UiSegmented v-model="tab" class="mr-auto" :options="tabs" :label="t('drills.view')" />
      <template v-if="draft">
        <UiButton variant="ghost" @click="yaml = drill.yaml">{{ t('drills.discard') }}</UiButton>
        <UiButton @click="save">{{
          t(drill.path && draft.before === drill.yaml ? 'drills.save' : 'drills.saveCopy')
        }}</UiButton>
      </template>
      <template v-if="drill.path">
        <UiIconButton
          :icon="Copy"
          :label="t('drills.copyPath')"
          @click="copyAnnounced(drill.path, t('ui.copied'))"
        />
        <UiIconButton :icon="Trash2" :label="t('drills.delete')" @click="isDeleting = true" />
      </template>
    </div>
    <template v-if="!drill.failure">
      <div v-if="tab === 'yaml'" class="min-h-40 flex-1">
        <UiCodeEditor v-model="yaml" :label="t('drills.editor')" :assistant="assistant" />
      </div>
      <DrillSteps v-else-if="script" :steps="script.steps" />
      <p class="text-sm" :class="reading?.problems[0] ? 'text-danger' : 'text-ink-muted'" role="status">
        {{
          reading?.problems[0]
            ? problemText(reading.problems[0])
            : t(tab === 'yaml' ? 'drills.editorHint' : 'drills.ownHint')
        }}
      </p>
    </template>
    <UiConfirm
      v-model:open="isDeleting"
      :title="t('drills.deleteTitle', drill)"
      :text="t('drills.deleteText')"
      :submit="t('drills.deleteSubmit')"
      @confirm="remove(drill.id)"
    />
  </section>
</template>
