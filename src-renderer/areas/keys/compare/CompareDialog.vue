<script setup lang="ts">
import { toText } from '@shared/bytes';
import { type ConnectionRef, presentOf } from '@shared/contract/base/connection-ref';
import type { FileSource } from '@shared/contract/sources';
import { computed, reactive, ref, shallowRef, useId, watch } from 'vue';
import PlaceName from '../../../changes/PlaceName.vue';
import { openReview } from '../../../changes/review';
import { nameOf } from '../../../connection/choice';
import { useConnection } from '../../../connection/current';
import KeyInput from '../../../connection/KeyInput.vue';
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import { choice } from '../../../ui/form/choice';
import UiField from '../../../ui/form/UiField.vue';
import UiSegmented from '../../../ui/form/UiSegmented.vue';
import UiSelect from '../../../ui/form/UiSelect.vue';
import UiTextInput from '../../../ui/form/UiTextInput.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import type { ChosenFile } from '../files/file-choice';
import FileFields from '../files/FileFields.vue';
import { suggestedPrefixes } from '../files/import-prefixes';
import { useKeys } from '../view/store';
import { otherKinds, type OtherSide, sourceOf } from './other-side';

/** Asks what to compare a folder with, then opens the review. The folder is the side that would be written. */
const { connection: shown, prefix } = defineProps<{ connection: ConnectionRef; prefix: Uint8Array }>();
const open = defineModel<boolean>('open', { required: true });
const connection = presentOf(shown);
const formId = useId();
const all = useConnection();
const keys = useKeys();

const options = computed(() => all.connections.map(({ ref, name }) => ({ value: nameOf(ref), label: name })));
const form = reactive({
  kind: ref<OtherSide['kind']>(shown.at === undefined ? 'folder' : 'revision'),
  connection: nameOf(connection),
  prefix: toText(prefix),
  revision: shown.at ?? '',
  filePrefix: '',
});
const otherConnection = computed(
  () => all.connections.find(({ ref }) => nameOf(ref) === form.connection)?.ref ?? connection,
);

const file = shallowRef<{ readonly source: FileSource; readonly folder: Uint8Array } | null>(null);
function onChosen(chosen: ChosenFile | null): void {
  file.value = null;
  if (!chosen) return;
  const { from, to } = suggestedPrefixes(chosen, prefix, keys.view?.delimiters.value ?? []);
  file.value = { source: chosen.source, folder: to };
  form.filePrefix = toText(from);
}
watch(
  () => form.kind,
  () => (file.value = null),
);
/** When all keys are compared with the file of one folder, only that folder is meant. */
const folder = computed(() => ({ connection, prefix: file.value?.folder ?? prefix }));

const other = computed((): OtherSide => {
  const { kind, revision } = form;
  if (kind === 'revision') return { kind, revision };
  if (kind === 'file') return { kind, file: file.value?.source ?? null, prefix: form.filePrefix };
  return { kind, connection: otherConnection.value, prefix: form.prefix };
});
const source = computed(() => sourceOf(other.value, folder.value));
const isTried = ref(false);
watch(other, () => (isTried.value = false));
const mistake = computed(() => (isTried.value && typeof source.value === 'string' ? source.value : null));

function submit(): void {
  isTried.value = true;
  if (typeof source.value === 'string') return;
  const request = { kind: 'compare', source: source.value, target: folder.value, remove: true } as const;
  open.value = false;
  openReview({ title: t('changes.compare.title'), request });
}
</script>

<template>
  <UiDialog v-model:open="open" :title="t('changes.compare.title')" :description="t('changes.compare.text')">
    <form :id="formId" class="flex flex-col gap-3" novalidate @submit.prevent="submit">
      <PlaceName class="max-w-full self-start" :place="{ kind: 'connection', ...folder }" />
      <div class="flex items-center gap-2">
        <span class="text-sm font-medium text-ink-muted" aria-hidden="true">{{
          t('changes.compare.with')
        }}</span>
        <UiSegmented
          v-bind="choice(form, 'kind', otherKinds, (kind) => t(`changes.compare.kinds.${kind}`))"
          :label="t('changes.compare.with')"
        />
      </div>
      <template v-if="form.kind === 'folder'">
        <UiField v-if="options.length > 1" v-slot="{ id }" :label="t('changes.compare.connection')">
          <UiSelect
            :id="id"
            v-model="form.connection"
            :options="options"
            :label="t('changes.compare.connection')"
          />
        </UiField>
        <UiField
          v-slot="field"
          :label="t('changes.compare.prefix')"
          :hint="t('changes.compare.prefixHint')"
          :error="mistake"
        >
          <KeyInput v-bind="field" v-model="form.prefix" :connection="otherConnection" />
        </UiField>
      </template>
      <UiField
        v-else-if="form.kind === 'revision'"
        v-slot="field"
        :label="t('changes.compare.revision')"
        :hint="t('changes.compare.revisionHint')"
        :error="mistake"
      >
        <UiTextInput v-bind="field" v-model="form.revision" mono />
      </UiField>
      <template v-else>
        <FileFields @chosen="onChosen" />
        <UiField
          v-if="file"
          v-slot="field"
          :label="t('changes.compare.filePrefix')"
          :hint="t('changes.compare.prefixHint')"
          :error="mistake"
        >
          <UiTextInput v-bind="field" v-model="form.filePrefix" mono />
        </UiField>
        <p v-else-if="mistake" class="text-xs text-danger" role="alert">{{ mistake }}</p>
      </template>
    </form>
    <template #footer>
      <UiButton @click="open = false">{{ t('ui.cancel') }}</UiButton>
      <UiButton variant="primary" type="submit" :form="formId">{{ t('changes.compare.submit') }}</UiButton>
    </template>
  </UiDialog>
</template>
