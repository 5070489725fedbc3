<script setup lang="ts">
import type { Cluster } from '@shared/contract/local';
import { computed, useId } from 'vue';
import { useAttempt } from '../../../actions/attempt';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiField from '../../../ui/form/UiField.vue';
import UiTextArea from '../../../ui/form/UiTextArea.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import UiDialogCancel from '../../../ui/overlays/UiDialogCancel.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import { flagsIn, useFlagForms } from './form';

/** Edits the extra flags of a stopped cluster: the remedy when one of them keeps etcd from starting. Escape keeps the input. */
const { cluster } = defineProps<{ cluster: Cluster }>();
const open = defineModel<boolean>('open', { required: true });
const form = useId();
const { busy, error, attempt } = useAttempt({ isOpen: () => open.value });

const forms = useFlagForms();
const saved = computed(() => cluster.tuning.extraFlags.join('\n'));
/** An older edit must not undo what a change of etcd has done to the flags. */
const name = computed(() => `${cluster.id} ${saved.value}`);
const text = computed({
  get: () => forms.of(name.value).typed ?? saved.value,
  set: (typed) => (forms.of(name.value).typed = typed),
});

function finish(edited = name.value): void {
  forms.clear(edited);
  error.value = null;
  open.value = false;
}
async function save(): Promise<void> {
  const edited = name.value;
  await engine.local.setFlags({ cluster: cluster.id, extraFlags: flagsIn(text.value) });
  finish(edited);
}
</script>

<template>
  <UiDialog
    v-model:open="open"
    :title="t('local.flags.title', { name: cluster.name })"
    :description="t('local.flags.text')"
  >
    <form :id="form" class="flex flex-col gap-3" @submit.prevent="attempt(save)">
      <UiField v-slot="field" :label="t('local.create.flags')" :hint="t('local.create.flagsHint')">
        <UiTextArea v-bind="field" v-model="text" mono :rows="5" />
      </UiField>
      <p v-if="cluster.etcdBefore" class="text-xs text-ink-muted">
        {{ t('local.etcd.flagsBack', cluster.etcdBefore) }}
      </p>
      <UiFailure v-if="error" :error="error" />
    </form>
    <template #footer>
      <UiDialogCancel :sent="busy" @leave="finish()" />
      <UiButton variant="primary" type="submit" :form="form" :busy="busy">{{
        t('local.flags.submit')
      }}</UiButton>
    </template>
  </UiDialog>
</template>
