import { type DrillResult, type DrillRun, summaryOf } from '@shared/contract/drills';
import { outcomeOf } from '@shared/contract/program-drills';
import { t } from '../../i18n/text';
import { formatDateTime } from '../../words/format';

/** An estimate in seconds, or in whole minutes from two minutes on. */
export function durationText(seconds: number): string {
  return seconds < 120 ? t('drills.seconds', {}, seconds) : t('drills.minutes', {}, Math.round(seconds / 60));
}

export function resultText({ summary, at, nodes, etcd }: DrillResult): string {
  return t('drills.last', {
    summary: t(`drills.summary.${summary}`),
    at: formatDateTime(at),
    on: t('drills.on', { n: nodes, etcd }),
  });
}

/** What a drill is doing, or how it ended. */
export function phaseText({ phase, program }: DrillRun): string {
  const { kind } = phase;
  if (kind === 'ended') return t(`drills.summary.${summaryOf(phase.report)}`);
  if (kind === 'judged') return t(`story.program.outcome.${outcomeOf(phase.report.verdict)}`);
  if (program && (kind === 'preparing' || kind === 'checking')) return t(`program.phase.${kind}`);
  return t(`drills.phase.${kind}`);
}
