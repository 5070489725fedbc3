<script setup lang="ts">
import { MAX_NODES } from '@shared/contract/local';
import { computed, ref, useId } from 'vue';
import { t } from '../../../i18n/text';
import { isWhole, type TypedNumber } from '../../../ui/form/typed-number';
import UiNumberInput from '../../../ui/form/UiNumberInput.vue';
import UiSegmented from '../../../ui/form/UiSegmented.vue';
import { quorumWords } from '../../../members/quorum-words';

/** How many nodes, and what each number offers. */
const { size, error } = defineProps<{ size: TypedNumber; error: string | undefined }>();
const emit = defineEmits<{ change: [size: TypedNumber] }>();
const errorId = useId();

const USUAL = ['1', '3', '5'];
const other = ref(size === null || !USUAL.includes(String(size)));
const options = computed(() => [
  ...USUAL.map((value) => ({ value, label: value })),
  { value: '', label: t('local.create.other') },
]);
const choice = computed(() => (other.value ? '' : String(size)));

function choose(value: string): void {
  other.value = value === '';
  if (value !== '') emit('change', Number(value));
}

const good = computed(() => (isWhole(size, 1, MAX_NODES) ? quorumWords(size) : null));
</script>

<template>
  <div class="flex flex-col gap-1">
    <span class="text-sm font-medium text-ink-muted" aria-hidden="true">{{ t('local.create.size') }}</span>
    <div class="flex items-center gap-2">
      <UiSegmented
        :label="t('local.create.size')"
        :options="options"
        :model-value="choice"
        @update:model-value="choose"
      />
      <div v-if="other" class="w-20">
        <UiNumberInput
          :label="t('local.create.otherSize')"
          :model-value="size"
          :min="1"
          :max="MAX_NODES"
          :invalid="error !== undefined"
          :described-by="error === undefined ? undefined : errorId"
          @update:model-value="(value) => emit('change', value)"
        />
      </div>
    </div>
    <p v-if="error" :id="errorId" class="text-xs text-danger" role="alert">{{ error }}</p>
    <p v-else-if="good" class="text-xs text-ink-faint" aria-live="polite">
      {{ good.quorum }} <span v-if="good.even" class="text-warn">{{ good.even }}</span>
    </p>
  </div>
</template>
