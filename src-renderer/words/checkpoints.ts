import { BEFORE_RESET, type Reset } from '@shared/contract/checkpoints';
import { t } from '../i18n/text';

/** What the user must know after a reset, as sentences. */
export function resetWords({ canUndo, isRaised }: Reset): string[] {
  return [
    canUndo ? t('checkpoints.canUndo', { name: BEFORE_RESET }) : t('checkpoints.foldersKept'),
    ...(isRaised ? [] : [t('checkpoints.notRaised')]),
  ];
}
