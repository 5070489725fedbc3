import { Cable, Copy, Crown, Flag, RefreshCw, UserMinus, Vote } from '@lucide/vue';
import { t } from '../../../i18n/text';
import type { Action } from '../../../actions/action';
import { type Actions, useActions } from '../../../actions/use-actions';
import { useMembers } from '../../../members/members';
import type { RemoteMember } from '../../../members/remote-members';
import { copyAnnounced } from '../../../words/announce';
import { type MemberQuestion, useMembershipQuestion } from './question';

/** The actions on a remote member. None of them controls its process. */
export function useMemberActions(): Actions<RemoteMember> {
  const members = useMembers();
  const question = useMembershipQuestion();
  const changes = (
    about: Exclude<MemberQuestion['about'], 'flags'>,
    { applies, ...action }: Pick<Action<RemoteMember>, 'title' | 'icon' | 'applies' | 'destroys'>,
  ): Action<RemoteMember> => ({
    id: about,
    section: 'member',
    writes: true,
    needs: () => ({ kind: 'root' }),
    applies: (member) => member.listed !== null && (applies?.(member) ?? true),
    run: (member) => question.ask({ about, member }),
    ...action,
  });

  return useActions('connection.member', [
    {
      id: 'flags',
      section: 'member',
      title: () => t('membership.flags.entry'),
      icon: Flag,
      applies: ({ role }) => role === 'unstarted',
      run: (member) => question.ask({ about: 'flags', member }),
    },
    changes('moveLeader', {
      title: () => t('membership.asks', { entry: t('membership.lead.entry') }),
      icon: Crown,
      applies: ({ role, isVoter, isNamedLeader }) =>
        role === 'follower' || (role === 'unknown' && isVoter && !isNamedLeader),
    }),
    changes('promote', {
      title: () => t('membership.asks', { entry: t('membership.promote.entry') }),
      icon: Vote,
      applies: ({ role, isVoter }) => !isVoter && role !== 'unstarted',
    }),
    changes('update', { title: () => t('membership.update.entry'), icon: Cable }),
    changes('remove', { title: () => t('membership.remove.entry'), icon: UserMinus, destroys: true }),
    {
      id: 'copyEndpoint',
      section: 'copy',
      title: () => t('members.copy.endpoint'),
      icon: Copy,
      applies: ({ endpoints }) => endpoints.length > 0,
      run: ({ endpoints }) =>
        void copyAnnounced(endpoints.join(','), t('connections.remote.endpointsCopied')),
    },
    {
      id: 'copyId',
      section: 'copy',
      title: () => t('members.copy.memberId'),
      icon: Copy,
      applies: ({ row, listed }) => (row.status ?? listed) !== null,
      run: ({ id }) => void copyAnnounced(id, t('members.copied.memberId')),
    },
    {
      id: 'refresh',
      section: 'ask',
      title: () => t('connections.remote.refresh'),
      icon: RefreshCw,
      run: () => void members.refresh(),
    },
  ]);
}
