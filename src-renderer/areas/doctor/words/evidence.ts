import type { Evidence } from '@shared/contract/doctor';
import { failureText } from '../../../i18n/failure-text';
import { formatList, inTurn } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import { metricsProblemText } from '../../../members/metrics-problem';
import { formatDate, formatDateTime, formatMs, formatNumber, formatBytes } from '../../../words/format';

/** One observation as a sentence. */
export function evidenceText(evidence: Evidence): string {
  const { kind, member, name, names = [], count, total = 0, bytes = 0, totalBytes = 0, share = 0 } = evidence;
  const { ms = 0, otherMs = 0, spanMs = 0, freeBytes, date, failure, problem } = evidence;
  const named = {
    member,
    name,
    names: formatList(names),
    total: formatNumber(total),
    size: formatBytes(bytes),
    totalSize: formatBytes(totalBytes),
    share: t('doctor.percent', {}, Math.floor(share * 100)),
    time: formatMs(ms),
    otherTime: formatMs(otherMs),
    span: formatMs(spanMs),
    ...(date !== undefined && { date: formatDate(date), when: formatDateTime(date) }),
    ...(failure && { failure: failureText(failure).what }),
    ...(problem && { problem: metricsProblemText(problem) }),
  };
  const text = t(`doctor.evidence.${kind}`, named, count);
  return freeBytes === undefined
    ? text
    : inTurn([text, t('doctor.freeInFile', { size: formatBytes(freeBytes) })]);
}
