import type { DrillResult } from '@shared/contract/drills';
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
