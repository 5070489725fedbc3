import { Lock, UserRound } from '@lucide/vue';
import type { Cluster } from '@shared/contract/local';
import { t } from '../../../i18n/text';
import type { HeaderBadge } from '../../../members/cluster-kind';

/** What protects a cluster, and who Quorate is in it. */
export function securityBadges({ security, user }: Cluster): HeaderBadge[] {
  const common = { tone: 'muted', hint: t('security.badgeHint') } as const;
  return [
    ...(security === 'none'
      ? []
      : [{ ...common, id: 'security', icon: Lock, text: t(`security.name.${security}`) }]),
    ...(user === null
      ? []
      : [{ ...common, id: 'user', icon: UserRound, text: t('security.signedIn', { user }) }]),
  ];
}
