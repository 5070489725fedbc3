import type { Schedule } from '@shared/contract/backups';
import { inTurn } from '../../i18n/list';
import { t } from '../../i18n/text';
import { formatDateTime } from '../../words/format';

/** `Every 6 hours`, `Every day`. */
export function periodText(hours: number): string {
  const [unit, n] = hours % 24 === 0 ? (['days', hours / 24] as const) : (['hours', hours] as const);
  return t(`backups.schedule.${unit}`, { n }, n);
}

/** What a schedule does, and what it will do next. */
export function scheduleText({ everyHours, keep, activity, nextAt }: Schedule): string {
  return inTurn([
    t('backups.schedule.summary', { every: periodText(everyHours) }),
    keep === null ? t('backups.schedule.keepsAll') : t('backups.schedule.keeps', { n: keep }, keep),
    t(`backups.schedule.${activity}`, { time: formatDateTime(nextAt) }),
  ]);
}
