import type { AlertRule } from '@shared/contract/watch-rules';
import { reactive } from 'vue';
import { defineKeptForm } from '../../../ui/form/kept-form';
import type { TypedNumber } from '../../../ui/form/typed-number';
import { type ConditionForm, formOf } from '../../../lists/log/condition-form';
import { changeChoiceOf } from '../filter/filter';

interface AlertForm extends Omit<AlertRule, 'changes' | 'condition' | 'quietSeconds'> {
  changes: ReturnType<typeof changeChoiceOf>;
  condition: ConditionForm;
  quietSeconds: TypedNumber;
}

/** The form that edits a rule. */
export function alertFormOf(rule: AlertRule): AlertForm {
  return reactive({ ...rule, changes: changeChoiceOf(rule.changes), condition: formOf(rule.condition) });
}

/** Keeps each edit of an alert until it is saved or cancelled. */
export const useAlertForms = defineKeptForm<{ typed: AlertForm | null }>('alert', () => ({ typed: null }));
