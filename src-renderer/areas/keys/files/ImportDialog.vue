<script setup lang="ts">
import { fromText, startsWith, toText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { configFormats } from '@shared/contract/key-formats';
import { computed, ref, shallowRef, useId } from 'vue';
import { openReview } from '../../../changes/review';
import KeyInput from '../../../connection/KeyInput.vue';
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiField from '../../../ui/form/UiField.vue';
import UiSwitch from '../../../ui/form/UiSwitch.vue';
import UiTextInput from '../../../ui/form/UiTextInput.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import KeyText from '../../../values/KeyText.vue';
import { formatNumber, shortenedToEnd } from '../../../words/format';
import { useKeys } from '../view/store';
import type { ChosenFile } from './file-choice';
import FileFields from './FileFields.vue';
import { suggestedPrefixes } from './import-prefixes';

/** Asks for a file and for the place of its keys, then opens the review. */
const { connection, folder, dropped } = defineProps<{
  connection: ConnectionRef;
  folder: Uint8Array;
  dropped?: File | undefined;
}>();
const open = defineModel<boolean>('open', { required: true });
const form = useId();
const keys = useKeys();

const chosen = shallowRef<ChosenFile | null>(null);
const remove = ref(false);
const suggested = shallowRef({ from: '', to: toText(folder), isConfig: true });
/** What the user typed wins over what a file suggests. */
const typed = ref<{ from?: string; to?: string }>({});
const fromField = computed(() => typed.value.from ?? suggested.value.from);
const toField = computed(() => typed.value.to ?? suggested.value.to);
const from = computed(() => fromText(fromField.value));
const to = computed(() => fromText(toField.value));

let lastPath = '';
function onChosen(file: ChosenFile | null): void {
  chosen.value = file;
  if (!file) return;
  const isConfig = configFormats.includes(file.source.format);
  // A folder that only happened to be open during a drop is no reason to move whole keys.
  const into = dropped && !isConfig ? new Uint8Array(0) : folder;
  const prefixes = suggestedPrefixes(file, into, keys.view?.delimiters.value ?? []);
  suggested.value = { from: toText(prefixes.from), to: toText(prefixes.to), isConfig };
  if (file.source.file.path !== lastPath) delete typed.value.from;
  lastPath = file.source.file.path;
}

const showsFrom = computed(
  () => !suggested.value.isConfig || fromField.value !== '' || 'from' in typed.value,
);

const isIntoFolder = computed(() => folder.length > 0 && toField.value === toText(folder));
/** Whether whole keys would get other names than they have in the file. */
const renames = computed(
  () => chosen.value !== null && !suggested.value.isConfig && fromField.value !== toField.value,
);

function mistakeIn(parsed: typeof from.value): string | null {
  return parsed.ok ? null : t('keys.create.escape', { found: parsed.found, position: parsed.at + 1 });
}

const fromMistake = computed(() => {
  const common = chosen.value?.summary.common;
  if (!from.value.ok || !common) return mistakeIn(from.value);
  const canMatch = startsWith(common, from.value.bytes) || startsWith(from.value.bytes, common);
  return canMatch ? null : t('transfer.import.noMatch');
});

const examples = computed(() => {
  const [before, after] = [from.value, to.value];
  if (!before.ok || !after.ok) return [];
  return (chosen.value?.summary.first ?? [])
    .filter((key) => startsWith(key, before.bytes))
    .map((key) => shortenedToEnd(toText(after.bytes) + toText(key.subarray(before.bytes.length))));
});

const request = computed(() => {
  if (!chosen.value?.summary.keys || !from.value.ok || !to.value.ok || fromMistake.value) return null;
  const source = { ...chosen.value.source, prefix: from.value.bytes };
  const target = { connection, prefix: to.value.bytes };
  return { kind: 'import' as const, source, target, remove: remove.value };
});

function submit(): void {
  if (!request.value) return;
  const skipped = chosen.value?.summary.skipped ?? 0;
  const review = {
    title: t('transfer.import.review', { name: request.value.source.file.name }),
    request: request.value,
    notes: [
      ...(skipped > 0 ? [t('transfer.file.skipped', { n: formatNumber(skipped) }, skipped)] : []),
      ...(remove.value && chosen.value?.summary.isPartial ? [t('transfer.import.removesUnexported')] : []),
    ],
  };
  open.value = false;
  openReview(review);
}
</script>

<template>
  <UiDialog v-model:open="open" :title="t('transfer.import.title')" :description="t('transfer.import.text')">
    <form :id="form" class="flex flex-col gap-3" novalidate @submit.prevent="submit">
      <FileFields :dropped="dropped" @chosen="onChosen" />
      <UiField
        v-if="showsFrom"
        v-slot="field"
        :label="t('transfer.import.from')"
        :hint="t('transfer.import.fromHint')"
        :error="fromMistake"
      >
        <UiTextInput v-bind="field" :model-value="fromField" mono @update:model-value="typed.from = $event" />
      </UiField>
      <UiField
        v-slot="field"
        :label="t('transfer.import.to')"
        :hint="isIntoFolder ? t('transfer.import.toFolder') : undefined"
        :error="mistakeIn(to)"
      >
        <KeyInput
          v-bind="field"
          :model-value="toField"
          :connection="connection"
          @update:model-value="typed.to = $event"
        />
      </UiField>
      <div v-if="renames" class="flex items-center justify-between gap-2 text-sm">
        <p class="text-warn">{{ t('transfer.import.renames') }}</p>
        <UiButton size="sm" @click="typed.to = fromField">{{ t('transfer.import.keepNames') }}</UiButton>
      </div>
      <ul
        v-if="examples.length > 0"
        class="rounded-md border border-line bg-sunken px-2 py-1.5 font-mono text-xs break-all select-text"
        :aria-label="t('transfer.import.examples')"
      >
        <li v-for="(example, index) in examples" :key="index"><KeyText :text="example" /></li>
        <li v-if="(chosen?.summary.keys ?? 0) > examples.length" aria-hidden="true">…</li>
      </ul>
      <UiSwitch
        v-model="remove"
        class="wrap-anywhere"
        :label="t('transfer.import.remove')"
        :hint="
          toField === ''
            ? t('transfer.import.removeAll')
            : t('transfer.import.removeUnder', { prefix: toField })
        "
      />
    </form>
    <template #footer>
      <UiButton @click="open = false">{{ t('ui.cancel') }}</UiButton>
      <UiButton variant="primary" type="submit" :form="form" :disabled="!request">
        {{ t('transfer.import.submit') }}
      </UiButton>
    </template>
  </UiDialog>
</template>
