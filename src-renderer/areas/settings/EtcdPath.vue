<script setup lang="ts">
import { X } from '@lucide/vue';
import { computed, ref } from 'vue';
import { failureSentence } from '../../i18n/failure-text';
import { t } from '../../i18n/text';
import { useSettings } from '../../settings/settings';
import { useToolchain } from '../../toolchain/toolchain';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiIconButton from '../../ui/buttons/UiIconButton.vue';
import UiField from '../../ui/form/UiField.vue';
import UiTextInput from '../../ui/form/UiTextInput.vue';
import { installProblem } from './install-columns';

/** The user's own etcds: folders or files, which come before all others. */
const settings = useSettings();
const toolchain = useToolchain();

const paths = computed(() => settings.state?.etcdPaths ?? []);
const without = (path: string) => paths.value.filter((each) => each !== path);
const typed = ref('');

const adding = ref(false);
async function add(path: string): Promise<void> {
  adding.value = true;
  if (await settings.update({ etcdPaths: [path, ...without(path)] })) typed.value = '';
  adding.value = false;
}

const refusal = computed(() => {
  const refused = settings.refused;
  return refused && 'etcdPaths' in refused.change ? failureSentence(refused.error) : null;
});
const problems = computed(() =>
  toolchain.installs
    .filter(({ source }) => source === 'settings')
    .flatMap((each) => installProblem(each) ?? []),
);
</script>

<template>
  <form class="flex flex-col gap-2" @submit.prevent="add(typed.trim())">
    <UiField
      v-slot="{ id, describedBy, invalid }"
      :label="t('toolchain.path.label')"
      :hint="t('toolchain.path.hint')"
      :error="refusal"
    >
      <div class="flex gap-2">
        <UiTextInput
          :id="id"
          v-model="typed"
          mono
          :placeholder="t('toolchain.path.placeholder')"
          :invalid="invalid"
          :described-by="describedBy"
        />
        <UiButton type="submit" :busy="adding" :disabled="typed.trim() === ''">
          {{ t('toolchain.path.add') }}
        </UiButton>
      </div>
    </UiField>
    <ul
      v-if="paths.length > 0"
      :aria-label="t('toolchain.path.list')"
      class="divide-y divide-line rounded-md border border-line bg-surface"
    >
      <li v-for="path in paths" :key="path" class="flex items-center gap-2 pl-2">
        <span class="min-w-0 flex-1 font-mono text-xs break-all select-text">{{ path }}</span>
        <UiIconButton
          :icon="X"
          size="sm"
          :label="t('toolchain.path.remove', { path })"
          @click="settings.update({ etcdPaths: without(path) })"
        />
      </li>
    </ul>
    <p v-for="problem in problems" :key="problem" role="alert" class="text-sm break-words text-danger">
      {{ problem }}
    </p>
  </form>
</template>
