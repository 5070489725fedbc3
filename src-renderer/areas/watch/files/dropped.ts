import type { WatchInfo } from '@shared/contract/watch';
import { t } from '../../../i18n/text';
import { formatNumber } from '../../../words/format';

/** How many changes left the log since it was cleared, and how many of them are in the file that keeps all; null when none left. */
export function droppedText({ dropped, droppedAtClear, files }: WatchInfo): string | null {
  if (dropped === droppedAtClear) return null;
  const file = files.find(({ purpose, state }) => purpose === 'keep' && state === 'writing');
  const keptFrom = Math.max(file?.droppedBefore ?? dropped, droppedAtClear);
  const [lost, kept] = [keptFrom - droppedAtClear, dropped - keptFrom];
  return [
    ...(kept > 0 ? [t('watch.file.kept', { n: formatNumber(kept) }, kept)] : []),
    ...(lost > 0 ? [t('watch.dropped', { n: formatNumber(lost) }, lost)] : []),
  ].join(' · ');
}
