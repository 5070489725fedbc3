import type { WatchInfo } from '@shared/contract/watch';
import { t } from '../../../i18n/text';
import { formatNumber } from '../../../words/format';

/** How many changes left the log, and how many of them are in the file that keeps all; null when none left. */
export function droppedText({ dropped, files }: Pick<WatchInfo, 'dropped' | 'files'>): string | null {
  if (dropped === 0) return null;
  const file = files.find(({ purpose, state }) => purpose === 'keep' && state === 'writing');
  const lost = file?.droppedBefore ?? dropped;
  const kept = dropped - lost;
  return [
    ...(kept > 0 ? [t('watch.file.kept', { n: formatNumber(kept) }, kept)] : []),
    ...(lost > 0 ? [t('watch.dropped', { n: formatNumber(lost) }, lost)] : []),
  ].join(' · ');
}
