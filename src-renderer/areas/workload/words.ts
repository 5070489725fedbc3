import type { WorkloadCheck, WorkloadEnd, WorkloadFigures, WorkloadRun } from '@shared/contract/workload';
import { failureSentence } from '../../i18n/failure-text';
import { formatList, inTurn } from '../../i18n/list';
import { t } from '../../i18n/text';
import { formatMs, formatNumber } from '../../words/format';

/** A shorter time without an answer is nothing to look at. Milliseconds. */
const SILENT_MS = 500;

/** The headline, and whether it is bad news. */
export interface Headline {
  readonly text: string;
  readonly isAlarming: boolean;
}

export function headlineOf({ phase, figures }: Pick<WorkloadRun, 'phase' | 'figures'>): Headline {
  const calm = (text: string) => ({ text, isAlarming: false });
  if (phase.kind === 'ending') return calm(t('workload.ending'));
  if (!figures) return calm(t('workload.starting'));
  const { acknowledged, elapsedMs, silentMs, perSecond } = figures;
  if (phase.kind === 'ended')
    return calm(
      t('workload.ended.title', { n: formatNumber(acknowledged), time: formatMs(elapsedMs) }, acknowledged),
    );
  if (silentMs < SILENT_MS) return calm(t('workload.perSecond', { n: formatNumber(perSecond) }, perSecond));
  // In tenths, which can still be read while they count up.
  const time = formatMs(Math.floor(silentMs / 100) * 100);
  return { text: t('workload.silent', { time }), isAlarming: true };
}

const known = ['DEADLINE_EXCEEDED', 'NO_LEADER', 'ENDPOINT_UNREACHABLE', 'ETCD_ERROR'] as const;

/** How many operations failed, and why. */
export function failuresText({ failed, failures }: WorkloadFigures): string {
  if (failed === 0) return t('workload.noFailures');
  const counts = new Map<(typeof known)[number] | 'other', number>();
  for (const { count, last } of failures) {
    const code = known.find((each) => each === last.code) ?? 'other';
    counts.set(code, (counts.get(code) ?? 0) + count);
  }
  const kinds = [...counts].map(([code, count]) =>
    t('workload.kind', { n: formatNumber(count), kind: t(`workload.kinds.${code}`) }),
  );
  return t('workload.failures', { n: formatNumber(failed), kinds: formatList(kinds) });
}

/** The last failure of each kind in full, and what is known of writes without an answer. */
export function failuresHint({ failures, unknown }: WorkloadFigures): string {
  const sentences = failures.map(({ last }) => failureSentence(last));
  return inTurn(
    unknown === 0 ? sentences : [...sentences, t('workload.unknown', { n: formatNumber(unknown) }, unknown)],
  );
}

/** Whether etcd broke a promise, or may have. */
export function isBroken({ phase }: Pick<WorkloadRun, 'phase'>): boolean {
  const check = phase.kind === 'ended' ? phase.check : null;
  return check?.undecided === 'unknown-cause' || (check?.missing ?? 0) > 0 || (check?.wrong ?? 0) > 0;
}

/** Whether etcd kept its promises. */
function checkSentences({ missing, wrong, undecided }: WorkloadCheck, why: WorkloadEnd): readonly string[] {
  if (undecided) return [t(`workload.ended.${undecided}`)];
  const contradiction = wrong ? [t('workload.ended.wrong', { n: formatNumber(wrong) }, wrong)] : [];
  if (missing === null)
    return [
      t(why.kind === 'other-history' ? 'workload.ended.notKnown' : 'workload.ended.notRead'),
      ...contradiction,
    ];
  if (missing > 0)
    return [t('workload.ended.missing', { n: formatNumber(missing) }, missing), ...contradiction];
  return wrong === 0 ? [t('workload.ended.keptAndRead')] : [t('workload.ended.kept'), ...contradiction];
}

/** Why it ended early. */
function whySentences(why: WorkloadEnd): readonly string[] {
  if (why.kind === 'failed')
    return [
      why.failure.code === 'LEASE_NOT_FOUND'
        ? t('workload.ended.leaseOver')
        : t('workload.ended.failed', { error: failureSentence(why.failure) }),
    ];
  return why.kind === 'stopped' || why.kind === 'time' ? [] : [t(`workload.ended.${why.kind}`)];
}

/** What to know about a workload that has ended; null when there is nothing. */
export function endText({ phase, figures }: Pick<WorkloadRun, 'phase' | 'figures'>): string | null {
  if (phase.kind !== 'ended') return null;
  const { why, check, removed } = phase;
  const sentences = [
    // Without an acknowledged operation, etcd has promised nothing.
    ...(check && figures?.acknowledged !== 0 ? checkSentences(check, why) : []),
    ...whySentences(why),
    ...(removed ? [] : [t('workload.ended.keysLeft')]),
  ];
  return sentences.length === 0 ? null : inTurn(sentences);
}
