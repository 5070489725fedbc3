import { fromText } from '@shared/bytes';
import { comparisons, type Condition, MAX_RULE_TEXT } from '@shared/contract/watch-rules';
import { leaseText, readLeaseId } from '@shared/lease-id';
import { failureSentence } from '../../i18n/failure-text';
import { t } from '../../i18n/text';
import { formatNumber } from '../../words/format';

export const leaseChoices = ['all', 'any', 'none', 'one'] as const;

/** A condition as it is typed. */
export interface ConditionForm extends Omit<Condition, 'lease'> {
  lease: (typeof leaseChoices)[number];
  leaseId: string;
}

/** The form that shows a condition. */
export function formOf({ lease, ...rest }: Condition): ConditionForm {
  if (lease === null || lease === 'any' || lease === 'none')
    return { ...rest, lease: lease ?? 'all', leaseId: '' };
  return { ...rest, lease: 'one', leaseId: leaseText(lease) };
}

/** Whether the test takes an operand. */
export function compares({ test }: Pick<Condition, 'test'>): boolean {
  return comparisons.some((each) => each === test);
}

/** What is wrong with each field, as a sentence; null where nothing is. */
export function mistakesOf(form: ConditionForm) {
  const { key, field, test, operand, lease, leaseId } = form;
  const lacksNumber =
    (test === 'above' || test === 'below') && (operand.trim() === '' || isNaN(Number(operand)));
  const ofOperand = lacksNumber ? t('watch.condition.notANumber') : escapeMistake(operand);
  return {
    key: escapeMistake(key),
    field: lengthMistake(field),
    operand: compares(form) ? ofOperand : null,
    leaseId: lease === 'one' && readLeaseId(leaseId) === null ? t('watch.condition.notALease') : null,
  };
}

/** The condition that was typed; null while the form has a mistake. */
export function conditionOf(form: ConditionForm): Condition | null {
  if (Object.values(mistakesOf(form)).some((mistake) => mistake !== null)) return null;
  const { key, field, test, operand, leaseId } = form;
  const lease = { all: null, any: 'any', none: 'none', one: readLeaseId(leaseId) }[form.lease];
  return { key, lease, field: field.trim(), test, operand: compares(form) ? operand : '' };
}

/** A condition in a few words for each of its parts. */
export function conditionWords(condition: Condition): readonly string[] {
  const { key, field, test, operand, lease, leaseId } = formOf(condition);
  const named = {
    field: field || t('watch.condition.value'),
    test: t(`watch.condition.tests.${test}`),
    operand,
  };
  return [
    key,
    field === '' && test === 'any' ? '' : t('watch.condition.inWords', named).trim(),
    lease === 'all' ? '' : `${t(`watch.condition.leases.${lease}`)} ${leaseId}`.trim(),
  ].filter((words) => words !== '');
}

/** The sentence for a text that is too long; null for any other. */
export function lengthMistake(text: string): string | null {
  return text.length > MAX_RULE_TEXT
    ? t('watch.condition.tooLong', { n: formatNumber(MAX_RULE_TEXT) })
    : null;
}

function escapeMistake(text: string): string | null {
  const parsed = fromText(text);
  if (parsed.ok) return lengthMistake(text);
  return failureSentence({ code: 'ESCAPE_INVALID', data: { position: parsed.at, found: parsed.found } });
}
