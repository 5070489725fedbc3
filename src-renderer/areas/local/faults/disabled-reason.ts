import type { Cluster } from '@shared/contract/local';
import { isRunning } from '@shared/local/running';
import { t } from '../../../i18n/text';
import { stillLinked } from '@shared/local/still-linked';

/** Why the links between the nodes cannot be disturbed; null when they can. */
export function linksDisabledReason(cluster: Cluster): string | null {
  if (!isRunning(cluster)) return t('local.header.notRunning');
  if (stillLinked(cluster).length > 0) return t('local.faults.kept');
  return cluster.keepRunning ? t('local.faults.direct') : null;
}
