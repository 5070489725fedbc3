<script setup lang="ts">
import { type FilePurpose, filePurposes, type WatchInfo } from '@shared/contract/watch';
import { computed, ref, useId } from 'vue';
import { failureSentence } from '../../../i18n/failure-text';
import { t } from '../../../i18n/text';
import { useAttempt } from '../../../actions/attempt';
import { engine, engineInfo } from '../../../rpc/engine';
import { failureOf } from '../../../rpc/failure';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiField from '../../../ui/form/UiField.vue';
import UiRadios from '../../../ui/form/UiRadios.vue';
import UiTextInput from '../../../ui/form/UiTextInput.vue';
import UiConfirm from '../../../ui/overlays/UiConfirm.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import { useWatchFilter } from '../filter/filter';

/** Asks what of a watch's log goes to a file, and into which folder. Asks again before secrets go there. */
const { watch } = defineProps<{ watch: WatchInfo }>();
const open = defineModel<boolean>('open', { required: true });
const filter = useWatchFilter();
const form = useId();
const { busy, error, attempt } = useAttempt({ isOpen: () => open.value });

const options = computed(() =>
  filePurposes.map((value) => ({
    value,
    label: t(`watch.file.purposes.${value}`),
    hint: t(`watch.file.hints.${value}`),
  })),
);
const chosen = ref('export');
const purpose = computed<FilePurpose>(() => filePurposes.find((each) => each === chosen.value) ?? 'export');
const replaces = computed(() =>
  watch.files.some((file) => file.purpose === purpose.value && file.state === 'writing'),
);
const typed = ref('');
const usual = computed(() => `${engineInfo.value?.dataFolder ?? '~'}/watches`);
/** A failure that names a path is about the folder, and is shown beside its field. */
const folderError = computed(() =>
  'path' in (failureOf(error.value)?.data ?? {}) ? failureSentence(error.value) : null,
);

async function start(): Promise<void> {
  const folder = typed.value.trim() || usual.value;
  await engine.watch.startFile({ watch: watch.id, purpose: purpose.value, filter: filter.applied, folder });
  open.value = false;
}

const isAsking = ref(false);
const submit = () =>
  attempt(async () => {
    // Nobody knows yet what a file that keeps growing will hold.
    const mustAsk =
      purpose.value !== 'export' ||
      (await engine.watch.holdsSecrets({ watch: watch.id, filter: filter.applied }));
    if (mustAsk) isAsking.value = open.value;
    else await start();
  });
</script>

<template>
  <UiDialog v-model:open="open" :title="t('watch.file.title')">
    <form :id="form" class="flex flex-col gap-3" @submit.prevent="submit">
      <UiRadios v-model="chosen" :options="options" :label="t('watch.file.what')" />
      <p v-if="replaces" class="text-xs text-warn">{{ t('watch.file.replaces') }}</p>
      <UiField
        v-slot="field"
        :label="t('watch.file.folder')"
        :hint="t('watch.file.folderText')"
        :error="folderError"
      >
        <UiTextInput
          v-bind="field"
          v-model="typed"
          mono
          :placeholder="usual"
          @update:model-value="error = null"
        />
      </UiField>
      <UiFailure v-if="error !== null && folderError === null" :error="error" />
    </form>
    <UiConfirm
      v-model:open="isAsking"
      :title="t(purpose === 'export' ? 'secrets.log.holds' : 'secrets.log.mayHold')"
      :text="t('secrets.log.text')"
      :submit="t('secrets.log.submit')"
      @confirm="attempt(start)"
    />
    <template #footer>
      <UiButton @click="open = false">{{ t('ui.cancel') }}</UiButton>
      <UiButton type="submit" :form="form" variant="primary" :busy="busy">{{
        t('watch.file.submit')
      }}</UiButton>
    </template>
  </UiDialog>
</template>
