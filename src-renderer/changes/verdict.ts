import type { ReadyPlan } from '@shared/contract/changes';
import { t } from '../i18n/text';
import { countOf } from './row-kinds';

/** Above this many removed keys, a click is not enough. */
const TYPED_ABOVE = 100;

export const mustType = ({ checked }: ReadyPlan): boolean => checked.removed > TYPED_ABOVE;

/** Why a plan has no rows to apply, as a sentence; null when it has some. */
export function whyEmpty({ counts, checked }: ReadyPlan): string | null {
  if (countOf(counts, 'all') === 0) return t('changes.verdict.nothing');
  return countOf(checked, 'all') === 0 ? t('changes.verdict.unchecked') : null;
}

/** Why a plan cannot be written, as a sentence; null when it can. */
export function refusalOf(plan: ReadyPlan): string | null {
  if (plan.writing?.kind === 'readOnly') return t('ui.readOnly');
  return plan.isStopped ? t('changes.verdict.stopped') : whyEmpty(plan);
}

/** How a plan will be written; empty while the engine works that out. */
export function writingText({ writing }: ReadyPlan): string {
  if (writing?.kind === 'batches') return t('changes.verdict.batches', {}, writing.batches);
  return writing?.kind === 'transaction' ? t('changes.verdict.transaction') : '';
}

/** What a plan does not do that the user would expect. */
export function caveatsOf({ withoutLease, isPartial }: ReadyPlan): string[] {
  return [
    ...(isPartial ? [t('changes.verdict.partial')] : []),
    ...(withoutLease > 0 ? [t('changes.verdict.withoutLease', {}, withoutLease)] : []),
  ];
}

/** The words of the button that applies a plan to the connection `name`. */
export function applyText({ kind, checked }: ReadyPlan, name: string): string {
  const isPlain =
    kind === 'put' || kind === 'lease' || kind === 'compare' || kind === 'edit' || kind === 'txn';
  const verb = isPlain ? 'any' : kind;
  return t(`changes.apply.${verb}`, { name }, countOf(checked, 'all'));
}
