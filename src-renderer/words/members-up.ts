import type { Health } from '@shared/contract/health';
import { t } from '../i18n/text';

/** How many members of a remote cluster are up, and how many are not asked. */
export function membersUpText({ up, total, unasked }: Pick<Health, 'up' | 'total' | 'unasked'>): string {
  const known = t('membership.summary.up', { up, n: total }, total);
  return unasked > 0 ? t('membership.summary.unknown', { up: known, n: unasked }) : known;
}
