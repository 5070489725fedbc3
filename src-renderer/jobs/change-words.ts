import type { Change } from '@shared/contract/changes';
import type { JobOf } from '@shared/contract/jobs';
import { isCutShort } from '@shared/contract/jobs';
import { inTurn } from '../i18n/list';
import { t } from '../i18n/text';
import { withMarks } from '../values/key-text';
import { formatNumber, shortenedToEnd } from '../words/format';

/** A write without an answer may have happened. After a restart, any failure may have been one. */
const MAY_HAVE_WRITTEN = ['OUTCOME_UNKNOWN', 'FAILED_EARLIER', 'CUT_SHORT'];
/** The sentences of these failures are shown beside the title. */
const SAYS_NOTHING_WAS_WRITTEN = ['KEYS_CHANGED', 'LEASE_ENDED', 'RANGE_BUSY'];

/** What a change of keys is doing, or how it ended and how many keys it wrote. */
export function changeTitle({ about, status, progress }: JobOf<'applyChange'>): string {
  const doing = t(`jobs.change.doing.${about.action}`, {}, about.total);
  if (status.state === 'running') return t('jobs.kind.applyChange.running', { doing });
  if (status.state === 'done') {
    const { written, count, first = '' } = status.result;
    const did = t(`jobs.change.did.${about.action}`, {}, written);
    return t('jobs.kind.applyChange.done', { did, first: withMarks(first) }, count);
  }
  const done = progress?.done ?? 0;
  const ending = isCutShort(status) ? 'cutShort' : status.state;
  const ended = t(`jobs.kind.applyChange.${ending}`, { doing });
  const code =
    status.state === 'failed' && status.trouble.kind === 'failure' ? status.trouble.failure.code : null;
  if (done === 0 && code !== null && SAYS_NOTHING_WAS_WRITTEN.includes(code)) return ended;
  const named = { done: formatNumber(done), total: formatNumber(about.total) };
  const isExact = status.state === 'cancelled' || (code !== null && !MAY_HAVE_WRITTEN.includes(code));
  return inTurn([ended, t(isExact ? 'jobs.change.exactly' : 'jobs.change.atLeast', named, done)]);
}

/** Which keys a change wrote, and in which connection. */
export function whereText({ subject, total }: Pick<Change, 'subject' | 'total'>, name: string): string {
  if (subject === '') return t('jobs.place.in', { name });
  // Several keys may share a part of a name, which says less than their folder.
  const shared = total === 1 ? subject : subject.slice(0, subject.lastIndexOf('/') + 1) || subject;
  const keys = shortenedToEnd(withMarks(shared), 120);
  return t(total === 1 ? 'jobs.place.key' : 'jobs.place.keys', { keys, name });
}
