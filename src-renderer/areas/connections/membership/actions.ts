import type { RemoteConnection } from '@shared/contract/connections';
import { type Actions, useActions } from '../../../actions/use-actions';
import { t } from '../../../i18n/text';
import { useMembers } from '../../../members/members';
import { useMembershipQuestion } from './question';

/** The actions on the members of the shown remote cluster as a whole. */
export function useMembershipActions(): Actions<RemoteConnection> {
  const members = useMembers();
  const question = useMembershipQuestion();

  return useActions('membership', [
    {
      id: 'add',
      section: 'members',
      title: () => t('membership.add.entry'),
      command: () => t('membership.add.entry'),
      writes: true,
      needs: () => ({ kind: 'root' }),
      disabledReason: () => (members.state?.list ? null : t('membership.needsList')),
      run: () => question.ask({ about: 'add' }),
    },
    {
      id: 'endpoints',
      section: 'members',
      title: () => t('membership.endpoints.entry', {}, members.state?.health.unasked ?? 0),
      command: () => t('membership.endpoints.command'),
      applies: () => (members.state?.health.unasked ?? 0) > 0,
      run: () => question.ask({ about: 'endpoints' }),
    },
  ]);
}
