import type { Cluster } from '@shared/contract/local';
import { isRunning } from '@shared/local/running';
import { t } from '../../../i18n/text';

/** Why the links between the nodes cannot be disturbed; null when they can. */
export function linksDisabledReason(cluster: Cluster): string | null {
  if (!isRunning(cluster)) return t('local.header.notRunning');
  return cluster.nodes.some((node) => node.isUnprotected) ? t('local.faults.unprotected') : null;
}
