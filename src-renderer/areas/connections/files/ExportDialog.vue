<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue';
import { useRemotes } from '../../../connection/remotes';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import UiButton from '../../../ui/buttons/UiButton.vue';
import { download } from '../../../ui/files';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import CheckRow from './CheckRow.vue';
import { summaryOf } from './summary';

/** Saves the chosen connections to a file, without their secrets. */
const { only } = defineProps<{
  /** The connection that is chosen at first; without it, all are. */
  only?: string | undefined;
}>();
const open = defineModel<boolean>('open', { required: true });
const remotes = useRemotes();

const all = computed(() => remotes.connections.map(({ id }) => id));
const chosen = ref(new Set(only === undefined ? all.value : [only]));
const ids = computed(() => all.value.filter((id) => chosen.value.has(id)));
const allState = computed(() => ids.value.length === all.value.length || (ids.value.length > 0 && 'mixed'));
function toggle(id: string): void {
  if (!chosen.value.delete(id)) chosen.value.add(id);
}
function toggleAll(): void {
  chosen.value = new Set(allState.value === true ? [] : all.value);
}

const isBusy = ref(false);
const error = shallowRef<unknown>(null);
async function save(): Promise<void> {
  isBusy.value = true;
  try {
    download('quorate-connections.json', (await engine.connectionFiles.export({ ids: ids.value })).text);
    open.value = false;
  } catch (reason) {
    error.value = reason;
  } finally {
    isBusy.value = false;
  }
}
</script>

<template>
  <UiDialog
    v-model:open="open"
    :title="t('connections.export.title')"
    :description="t('connections.export.intro')"
  >
    <ul class="divide-y divide-line rounded-lg border border-line bg-surface">
      <CheckRow
        v-if="all.length > 1"
        :name="t('connections.summary.all')"
        :checked="allState"
        @toggle="toggleAll"
      />
      <CheckRow
        v-for="each in remotes.connections"
        :key="each.id"
        :name="each.name"
        :checked="chosen.has(each.id)"
        @toggle="toggle(each.id)"
      >
        {{ summaryOf(each) }}
      </CheckRow>
    </ul>
    <UiFailure v-if="error" class="mt-3" :error="error" />
    <template #footer>
      <UiButton @click="open = false">{{ t('connections.form.cancel') }}</UiButton>
      <UiButton variant="primary" :busy="isBusy" :disabled="ids.length === 0" @click="save">
        {{ t('connections.export.submit', {}, ids.length) }}
      </UiButton>
    </template>
  </UiDialog>
</template>
