import type { FailureValue } from '@shared/contract/base/failures';
import type { Cluster } from '@shared/contract/local';
import { t } from '../../../i18n/text';
import type { Remedy } from '../../../ui/remedy';

/** Offers to sign in, where a cluster has refused Quorate's user or wants one. A copy can fail because of another cluster. */
export function signInRemedy(
  { name, nodes, user }: Cluster,
  { code, data }: FailureValue,
  run: () => void,
): Remedy | null {
  const remedy = { label: t('security.signIn.action'), run };
  const isOwn = (endpoint: string) => nodes.some(({ clientUrl }) => clientUrl === endpoint);
  if (code === 'AUTH_REQUIRED' && isOwn(data.endpoint)) {
    const cause = { what: t('security.signIn.needed', { name }), next: t('security.signIn.neededNext') };
    return { ...remedy, cause };
  }
  if (code === 'PERMISSION_DENIED') return user !== null && data.user === user ? remedy : null;
  return code === 'MEMBERS_NEED_USER' || code === 'RECOVERED_ALONE' ? remedy : null;
}
