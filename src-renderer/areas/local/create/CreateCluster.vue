<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue';
import { failureSentence } from '../../../i18n/failure-text';
import { t, type Words } from '../../../i18n/text';
import { openArea } from '../../../navigation/shown-area';
import { engine } from '../../../rpc/engine';
import { failureOf } from '../../../rpc/failure';
import UiButton from '../../../ui/buttons/UiButton.vue';
import { numberIn } from '../../../ui/form/typed-number';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import UiDialogCancel from '../../../ui/overlays/UiDialogCancel.vue';
import UiDisclosure from '../../../ui/UiDisclosure.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import UiField from '../../../ui/form/UiField.vue';
import UiNumberInput from '../../../ui/form/UiNumberInput.vue';
import UiSelect from '../../../ui/form/UiSelect.vue';
import UiTextInput from '../../../ui/form/UiTextInput.vue';
import { useToolchain } from '../../../toolchain/toolchain';
import { useClusters } from '../state/clusters';
import { useFirstField } from '../../../ui/form/first-field';
import { askBeforeLeaving } from '../../../ui/form/unsaved';
import CreateSecurity from './CreateSecurity.vue';
import CreateSize from './CreateSize.vue';
import TuningFields from './TuningFields.vue';
import NoEtcd from '../../../toolchain/NoEtcd.vue';
import { useEtcdOptions } from '../../../toolchain/etcd-options';
import { emptyDraft, fieldOf, inputOf, isAdvanced, problemsOf, type Draft, type DraftField } from './form';

/** Asks for a new cluster. Everything has a default: Enter makes one. A failure stands beside its field. */
const clusters = useClusters();
const toolchain = useToolchain();
const etcds = useEtcdOptions();
/** Not an etcd, but the way to more of them. */
const DOWNLOAD = 'download';
const choices = computed(() => [...etcds.value, { value: DOWNLOAD, label: t('local.create.download') }]);
function chooseEtcd(etcdPath: string): void {
  if (etcdPath === DOWNLOAD) {
    open.value = false;
    openArea('settings');
  } else change({ etcdPath });
}
const open = defineModel<boolean>('open', { required: true });

useFirstField();

const draft = ref<Draft>(emptyDraft);
askBeforeLeaving(() => open.value && draft.value.extraFlags !== '');
const advanced = ref(false);
/** Whether the user has tried to submit; mistakes in untouched fields are not shown before. */
const tried = ref(false);
const failed = shallowRef<{ readonly error: unknown; readonly draft: Draft } | null>(null);
const named = ref(false);

watch(
  open,
  (now) => {
    if (!now) return;
    failed.value = null;
    tried.value = false;
    // Earlier input is kept, except for the name, which may be taken by now.
    void suggest();
  },
  { immediate: true },
);

/** Fills in a free name unless the user typed one meanwhile. If the suggestion fails, the user fills in the field. */
async function suggest(): Promise<void> {
  named.value = false;
  draft.value = { ...draft.value, name: '' };
  const suggestion = await clusters.act('suggest', () =>
    engine.local.suggest({ size: numberIn(draft.value.size) ?? 3 }),
  );
  if (suggestion.ok && !isNamed()) draft.value = { ...draft.value, name: suggestion.value.name };
}

/** Read through a function; otherwise the compiler assumes it cannot have changed meanwhile. */
function isNamed(): boolean {
  return named.value;
}
function change(part: Partial<Draft>): void {
  draft.value = { ...draft.value, ...part };
}
function rename(name: string): void {
  named.value = true;
  change({ name });
}

/** The failure of the last attempt, until the field it belongs to changes. */
const failure = computed(() => {
  const value = failed.value && failureOf(failed.value.error);
  const field = value && fieldOf(value);
  if (!failed.value || !field) return null;
  return draft.value[field] === failed.value.draft[field]
    ? { field, text: failureSentence(failed.value.error) }
    : null;
});
const otherFailure = computed(() => {
  const value = failed.value && failureOf(failed.value.error);
  return failed.value && !(value && fieldOf(value)) ? failed.value.error : null;
});
const errors = computed<Readonly<Partial<Record<DraftField, string>>>>(() => {
  const texts: Partial<Record<DraftField, string>> = {};
  for (const [field, problem] of Object.entries(problemsOf(draft.value)) as [DraftField, Words][]) {
    if (tried.value || field === 'electionMs') texts[field] = t(problem.key, problem.named);
  }
  if (failure.value) texts[failure.value.field] = failure.value.text;
  return texts;
});

async function submit(): Promise<void> {
  tried.value = true;
  const input = inputOf(draft.value);
  if (!input) {
    unfold(Object.keys(problemsOf(draft.value)) as DraftField[]);
    return;
  }
  const sent = draft.value;
  const outcome = await clusters.create(input);
  if (outcome.ok) {
    open.value = false;
    draft.value = emptyDraft;
    advanced.value = false;
  } else if (outcome.error !== null) {
    failed.value = { error: outcome.error, draft: sent };
    if (failure.value) unfold([failure.value.field]);
  }
}
function unfold(fields: readonly DraftField[]): void {
  if (fields.some(isAdvanced)) advanced.value = true;
}
</script>

<template>
  <UiDialog v-model:open="open" :title="t('local.create.title')" size="md">
    <!-- It contains a form, so it cannot be nested in this one. -->
    <NoEtcd v-if="toolchain.ready === false" class="mb-4" />
    <form id="create-cluster" class="flex flex-col gap-4" novalidate @submit.prevent="submit">
      <UiField v-slot="field" :label="t('local.create.name')" :error="errors.name">
        <UiTextInput ref="first" v-bind="field" :model-value="draft.name" @update:model-value="rename" />
      </UiField>
      <CreateSize :size="draft.size" :error="errors.size" @change="(size) => change({ size })" />
      <UiField
        v-if="toolchain.ready !== false"
        v-slot="{ id }"
        :label="t('local.create.etcd')"
        :error="errors.etcdPath"
      >
        <UiSelect
          :id="id"
          :label="t('local.create.etcd')"
          :options="choices"
          :model-value="draft.etcdPath || (toolchain.state?.preferred ?? '')"
          @update:model-value="chooseEtcd"
        />
      </UiField>
      <CreateSecurity :security="draft.security" @change="(security) => change({ security })" />
      <UiDisclosure v-model:open="advanced" :label="t('local.create.advanced')">
        <TuningFields :draft="draft" :errors="errors" @change="change">
          <UiField
            v-slot="field"
            :label="t('local.create.firstPort')"
            :hint="t('local.create.firstPortHint', { n: 2 * (numberIn(draft.size) ?? 3) })"
            :error="errors.firstPort"
          >
            <UiNumberInput
              v-bind="field"
              :min="1024"
              :max="65535"
              :model-value="draft.firstPort"
              @update:model-value="(firstPort) => change({ firstPort })"
            />
          </UiField>
        </TuningFields>
      </UiDisclosure>
      <UiFailure v-if="otherFailure" :error="otherFailure" />
    </form>
    <template #footer>
      <UiDialogCancel :sent="clusters.busy('create')" @leave="open = false" />
      <!-- Outside the form but tied to it by id: the footer stays visible while the form scrolls. -->
      <UiButton
        variant="primary"
        type="submit"
        form="create-cluster"
        :busy="clusters.busy('create')"
        :disabled="toolchain.ready === false"
      >
        {{ t('local.create.submit') }}
      </UiButton>
    </template>
  </UiDialog>
</template>
