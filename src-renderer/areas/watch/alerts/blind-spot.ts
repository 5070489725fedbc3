import type { WatchOptions } from '@shared/contract/watch';
import { type Condition, isNarrowing, type KeyChangeKind } from '@shared/contract/watch-rules';
import { t } from '../../../i18n/text';

/** Says why a rule would miss changes on a watch with these options; null when it would not. */
export function blindSpot(
  changes: readonly KeyChangeKind[],
  condition: Condition,
  { types, withPrevious }: WatchOptions,
): string | null {
  const watched = changes.filter((change) => types !== (change === 'deleted' ? 'put' : 'delete'));
  if (watched.length === 0) return t('watch.alert.unwatched');
  if (withPrevious) return null;
  if (watched.includes('modified') && condition.test === 'changed') return t('watch.alert.cannotCompare');
  const needsValue = isNarrowing({ ...condition, key: '' });
  return watched.includes('deleted') && needsValue ? t('watch.alert.deletedUnknown') : null;
}
