<script setup lang="ts">
import { MAX_PATH } from '@shared/contract/keys';
import { blindSpot, type WatchOptions } from '@shared/contract/watch';
import {
  type AlertRule,
  COMMAND_SECONDS,
  MAX_QUIET_SECONDS,
  noCondition,
} from '@shared/contract/watch-rules';
import { computed, useId } from 'vue';
import { failureSentence } from '../../../i18n/failure-text';
import { spoken } from '../../../i18n/language';
import { t } from '../../../i18n/text';
import { useAttempt } from '../../../actions/attempt';
import { engine, engineInfo } from '../../../rpc/engine';
import UiButton from '../../../ui/buttons/UiButton.vue';
import { choice } from '../../../ui/form/choice';
import { isBetween } from '../../../ui/form/typed-number';
import UiField from '../../../ui/form/UiField.vue';
import UiNumberInput from '../../../ui/form/UiNumberInput.vue';
import UiSelect from '../../../ui/form/UiSelect.vue';
import UiSwitch from '../../../ui/form/UiSwitch.vue';
import UiTextInput from '../../../ui/form/UiTextInput.vue';
import { showToast } from '../../../ui/overlays/toast';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import { formatNumber } from '../../../words/format';
import { conditionOf, lengthMistake } from '../../../lists/log/condition-form';
import ConditionFields from '../../../lists/log/ConditionFields.vue';
import { changeChoiceNames, changeChoices } from '../filter/filter';
import { askBeforeLeaving } from '../../../ui/form/unsaved';
import { alertFormOf, useAlertForms } from './alert-form';
import { mayNotify } from './signals';

/** Edits the rule of an alert, or of a new one (`alert` null). Mounted for each edit. */
const { watch, options, alert, rule, hasSearch } = defineProps<{
  watch: string;
  options: WatchOptions;
  alert: string | null;
  rule: AlertRule;
  /** Whether the log is filtered by a search text, which a rule cannot have. */
  hasSearch?: boolean;
}>();
const emit = defineEmits<{ done: [] }>();
const id = useId();
const { busy, error, attempt } = useAttempt();

const forms = useAlertForms();
/** A new alert starts from the filter, so another filter gets another form. */
const name = JSON.stringify([watch, alert, rule]);
const form = (forms.of(name).typed ??= alertFormOf(rule));
const untouched = JSON.stringify(alertFormOf(rule));
askBeforeLeaving(() => JSON.stringify(form) !== untouched);
function finish(): void {
  forms.clear(name);
  emit('done');
}

const changes = computed(() =>
  choice(form, 'changes', changeChoiceNames, (each) => t(`watch.changeKinds.${each}`)),
);
const mistakes = computed(() => {
  const isInRange = isBetween(form.quietSeconds, 1, MAX_QUIET_SECONDS);
  const condition = conditionOf(form.condition) ?? noCondition;
  const spot = blindSpot({ changes: [...changeChoices[form.changes]], condition }, options);
  return {
    changes: spot && t(`failures.ALERT_BLIND.${spot}`),
    name: lengthMistake(form.name),
    command: lengthMistake(form.command),
    quiet: isInRange ? null : t('watch.alert.quietRange', { n: formatNumber(MAX_QUIET_SECONDS) }),
  };
});
const hasShell = computed(() => engineInfo.value?.terminal === true);
const commandHint = computed(() =>
  hasShell.value
    ? t('watch.alert.commandText', { seconds: COMMAND_SECONDS, bytes: formatNumber(MAX_PATH) })
    : failureSentence({ code: 'TERMINAL_OFF', data: {} }),
);
const usualName = computed(() => form.condition.key || t('watch.alert.unnamed'));

async function askToNotify(): Promise<void> {
  if (!(await mayNotify()))
    showToast({ tone: 'warn', title: t('watch.alert.blocked'), text: t('watch.alert.blockedText') });
}

async function save(): Promise<void> {
  const condition = conditionOf(form.condition);
  if (
    !condition ||
    typeof form.quietSeconds !== 'number' ||
    Object.values(mistakes.value).some((each) => each !== null)
  )
    return;
  if (form.notifies) void askToNotify();
  const typed = {
    ...form,
    name: form.name.trim() || usualName.value,
    changes: [...changeChoices[form.changes]],
    condition,
    quietSeconds: form.quietSeconds,
    command: form.command.trim(),
  };
  await engine.watch.setAlert({ watch, alert, rule: typed });
  finish();
}
</script>

<template>
  <UiDialog
    open
    :title="t(alert === null ? 'watch.alert.newTitle' : 'watch.alert.editTitle')"
    @update:open="emit('done')"
  >
    <form :id="id" class="flex flex-col gap-3" novalidate @submit.prevent="attempt(save)">
      <UiField v-slot="field" :label="t('watch.alert.name')" :error="mistakes.name">
        <UiTextInput v-bind="field" v-model="form.name" :placeholder="usualName" />
      </UiField>
      <ConditionFields v-model="form.condition">
        <UiField v-slot="field" :label="t('watch.changes')" :error="mistakes.changes">
          <UiSelect v-bind="changes" :id="field.id" :label="t('watch.changes')" />
        </UiField>
      </ConditionFields>
      <p v-if="alert === null && hasSearch" class="text-sm text-warn">{{ t('watch.alert.withoutSearch') }}</p>
      <div class="grid grid-cols-2 gap-2 border-t border-line pt-3">
        <div class="flex flex-col justify-center gap-2 pr-4">
          <UiSwitch v-model="form.notifies" :label="t('watch.alert.notifies')" />
          <UiSwitch v-model="form.sounds" :label="t('watch.alert.sounds')" />
        </div>
        <UiField v-slot="field" :label="t('watch.alert.quiet')" :error="mistakes.quiet">
          <UiNumberInput
            v-bind="field"
            v-model="form.quietSeconds"
            :min="1"
            :max="MAX_QUIET_SECONDS"
            :suffix="spoken().units.s"
          />
        </UiField>
      </div>
      <UiField v-slot="field" :label="t('watch.alert.command')" :hint="commandHint" :error="mistakes.command">
        <UiTextInput
          v-bind="field"
          v-model="form.command"
          mono
          :disabled="!hasShell"
          :placeholder="t('watch.alert.commandHint')"
        />
      </UiField>
      <UiFailure v-if="error !== null" :error="error" />
    </form>
    <template #footer>
      <UiButton @click="finish">{{ t('ui.cancel') }}</UiButton>
      <UiButton type="submit" :form="id" variant="primary" :busy="busy">{{
        t('watch.alert.submit')
      }}</UiButton>
    </template>
  </UiDialog>
</template>
