import type { MetricsProblem } from '@shared/contract/metrics';
import { failureText } from '../i18n/failure-text';
import { t } from '../i18n/text';

/** Why a member has no metrics, as a sentence. */
export function metricsProblemText(problem: MetricsProblem): string {
  if (problem.kind === 'failed') return failureText(problem.failure).what;
  return t(`metrics.problem.${problem.kind}`, problem);
}
