import type { AlertRule } from '@shared/contract/watch-rules';
import { reactive } from 'vue';
import { defineKeptForm } from '../../../ui/form/kept-form';
import { formOf } from '../filter/condition-form';
import { changeChoiceOf } from '../filter/filter';

/** The form that edits a rule. */
export function alertFormOf(rule: AlertRule) {
  return reactive({
    ...rule,
    changes: changeChoiceOf(rule.changes),
    condition: formOf(rule.condition),
    quietSeconds: rule.quietSeconds as number | null,
  });
}

/** Keeps each edit of an alert until it is saved or cancelled. */
export const useAlertForms = defineKeptForm<{ typed: ReturnType<typeof alertFormOf> | null }>(
  'alert',
  () => ({ typed: null }),
);
