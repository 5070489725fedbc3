<script setup lang="ts">
import { valueTests } from '@shared/contract/watch-rules';
import { computed } from 'vue';
import { useConnection } from '../../connection/current';
import KeyInput from '../../connection/KeyInput.vue';
import { t } from '../../i18n/text';
import { choice } from '../../ui/form/choice';
import UiField from '../../ui/form/UiField.vue';
import UiSelect from '../../ui/form/UiSelect.vue';
import UiTextInput from '../../ui/form/UiTextInput.vue';
import { compares, type ConditionForm, leaseChoices, mistakesOf } from './condition-form';

/** The fields of a condition, for a filter and for an alert. They edit the form in place. The slot stands beside the lease. */
const { withoutValue } = defineProps<{
  /** For rows that have no value. */
  withoutValue?: boolean;
}>();
const form = defineModel<ConditionForm>({ required: true });
const connection = useConnection();
const mistakes = computed(() => mistakesOf(form.value));
const tests = computed(() =>
  choice(form.value, 'test', valueTests, (each) => t(`watch.condition.tests.${each}`)),
);
const leases = computed(() =>
  choice(form.value, 'lease', leaseChoices, (each) => t(`watch.condition.leases.${each}`)),
);
</script>

<template>
  <UiField
    v-slot="field"
    :label="t('watch.condition.key')"
    :hint="t('watch.condition.keyText')"
    :error="mistakes.key"
  >
    <KeyInput
      v-bind="field"
      v-model="form.key"
      :connection="connection.ref"
      :placeholder="t('watch.condition.keyHint')"
    />
  </UiField>
  <div v-if="!withoutValue" class="grid grid-cols-3 items-start gap-2">
    <UiField v-slot="field" :label="t('watch.condition.field')" :error="mistakes.field">
      <UiTextInput
        v-bind="field"
        v-model="form.field"
        mono
        :placeholder="t('watch.condition.fieldHint')"
        :data-hint="t('watch.condition.fieldText')"
      />
    </UiField>
    <UiField v-slot="{ id }" :label="t('watch.condition.test')">
      <UiSelect v-bind="tests" :id="id" :label="t('watch.condition.test')" />
    </UiField>
    <UiField v-slot="field" :label="t('watch.condition.operand')" :error="mistakes.operand">
      <UiTextInput v-bind="field" v-model="form.operand" mono :disabled="!compares(form)" />
    </UiField>
  </div>
  <div class="grid grid-cols-2 items-start gap-2">
    <slot />
    <UiField v-slot="{ id }" :label="t('watch.column.lease')">
      <UiSelect v-bind="leases" :id="id" :label="t('watch.column.lease')" />
    </UiField>
  </div>
  <UiField
    v-if="form.lease === 'one'"
    v-slot="field"
    :label="t('watch.condition.leaseId')"
    :error="mistakes.leaseId"
  >
    <UiTextInput v-bind="field" v-model="form.leaseId" mono />
  </UiField>
</template>
