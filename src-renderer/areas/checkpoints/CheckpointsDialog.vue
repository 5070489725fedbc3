<script setup lang="ts">
import { Trash2 } from '@lucide/vue';
import { type Checkpoint, checkpointName } from '@shared/contract/checkpoints';
import type { Cluster } from '@shared/contract/local';
import { isRunning } from '@shared/local/running';
import * as v from 'valibot';
import { computed, onMounted, ref, shallowRef } from 'vue';
import { t } from '../../i18n/text';
import { engine } from '../../rpc/engine';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiIconButton from '../../ui/buttons/UiIconButton.vue';
import { useFirstField } from '../../ui/form/first-field';
import UiField from '../../ui/form/UiField.vue';
import UiTextInput from '../../ui/form/UiTextInput.vue';
import UiConfirm from '../../ui/overlays/UiConfirm.vue';
import UiDialog from '../../ui/overlays/UiDialog.vue';
import UiFailure from '../../ui/UiFailure.vue';
import { formatBytes, formatDateTime } from '../../words/format';
import { goBack } from './go-back';

/** Lists a local cluster's checkpoints, saves one, and goes back to one. */
const { cluster } = defineProps<{ cluster: Cluster }>();
const emit = defineEmits<{ close: [] }>();
useFirstField();

const all = shallowRef<readonly Checkpoint[] | null>(null);
const failure = shallowRef<unknown>(null);

async function listAfter(work?: Promise<unknown>): Promise<void> {
  failure.value = null;
  const fail = (error: unknown) => void (failure.value ??= error);
  await work?.catch(fail);
  all.value = (await engine.checkpoints.list({ cluster: cluster.id }).catch(fail)) ?? all.value;
}
onMounted(() => listAfter());

const name = ref('');
const isSaving = ref(false);
const isValid = computed(() => v.is(checkpointName, name.value));
const nameError = computed(() => (isValid.value || name.value === '' ? null : t('checkpoints.badName')));
const isTaken = computed(() =>
  all.value?.some((each) => each.name.toLowerCase() === name.value.trim().toLowerCase()),
);

async function save(): Promise<void> {
  isSaving.value = true;
  const existing = isTaken.value ? 'replace' : 'keep';
  await listAfter(engine.checkpoints.save({ cluster: cluster.id, name: name.value, existing }));
  isSaving.value = false;
  if (failure.value === null) name.value = '';
}

const resettingTo = ref<string | null>(null);
async function reset(to: string): Promise<void> {
  resettingTo.value = to;
  if (await goBack(cluster, to)) emit('close');
  resettingTo.value = null;
}

const deleting = ref<string | null>(null);
const remove = (doomed: string) =>
  listAfter(engine.checkpoints.remove({ cluster: cluster.id, name: doomed }));
</script>

<template>
  <UiDialog
    :open="true"
    :title="t('checkpoints.dialog', { name: cluster.name })"
    :description="t('checkpoints.about')"
    @update:open="emit('close')"
  >
    <div class="flex flex-col gap-3">
      <form @submit.prevent="save">
        <UiField v-slot="field" :label="t('checkpoints.name')" :error="nameError">
          <div class="flex gap-2">
            <UiTextInput ref="first" v-bind="field" v-model="name" class="min-w-0 flex-1" />
            <UiButton
              type="submit"
              :variant="isTaken ? 'danger' : 'primary'"
              :busy="isSaving"
              :disabled="!isValid"
              :refusal="isRunning(cluster) ? null : t('checkpoints.notRunning')"
            >
              {{ t(isTaken ? 'checkpoints.replace' : 'checkpoints.save') }}
            </UiButton>
          </div>
        </UiField>
      </form>
      <UiFailure v-if="failure !== null" :error="failure" />
      <p v-if="all?.length === 0" class="text-ink-muted">{{ t('checkpoints.empty') }}</p>
      <table v-else-if="all" class="w-full text-left whitespace-nowrap" :aria-label="t('checkpoints.title')">
        <thead class="text-xs text-ink-muted">
          <tr class="*:py-1 *:pr-3 *:font-medium">
            <th scope="col" class="w-full">{{ t('checkpoints.name') }}</th>
            <th scope="col">{{ t('checkpoints.saved') }}</th>
            <th scope="col" class="text-right">{{ t('checkpoints.size') }}</th>
            <th scope="col">
              <span class="sr-only">{{ t('checkpoints.actions') }}</span>
            </th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="each in all" :key="each.name" class="border-t border-line *:py-1">
            <th scope="row" class="pr-3 font-medium wrap-anywhere whitespace-normal">{{ each.name }}</th>
            <td class="pr-3 tabular-nums">{{ formatDateTime(each.savedAt) }}</td>
            <td class="pr-3 text-right tabular-nums">{{ formatBytes(each.bytes) }}</td>
            <td>
              <span class="flex items-center gap-1">
                <UiButton
                  size="sm"
                  :aria-label="t('checkpoints.goBackTo', { name: each.name })"
                  :busy="resettingTo === each.name"
                  :disabled="resettingTo !== null"
                  @click="reset(each.name)"
                >
                  {{ t('checkpoints.goBack') }}
                </UiButton>
                <UiIconButton
                  size="sm"
                  :icon="Trash2"
                  :label="t('checkpoints.delete', { name: each.name })"
                  @click="deleting = each.name"
                />
              </span>
            </td>
          </tr>
        </tbody>
      </table>
    </div>
    <UiConfirm
      v-if="deleting !== null"
      :open="true"
      :title="t('checkpoints.deleteTitle', { name: deleting })"
      :text="t('checkpoints.deleteText')"
      :submit="t('checkpoints.deleteSubmit')"
      @update:open="deleting = null"
      @confirm="remove(deleting)"
    />
  </UiDialog>
</template>
