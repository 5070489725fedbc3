import { CircleAlert, Lock, LockOpen, ShieldOff, TriangleAlert, UserRound } from '@lucide/vue';
import type { RemoteConnection } from '@shared/contract/connections';
import type { MembersReport } from '@shared/contract/members';
import { computed, ref, watch } from 'vue';
import { useConnection } from '../../connection/current';
import { formatList } from '../../i18n/list';
import { t } from '../../i18n/text';
import type { ClusterKind, HeaderBadge, StoryLine } from '../../members/cluster-kind';
import { headlineLine } from '../../members/headline';
import { useMembers } from '../../members/members';
import { leaderOf } from '../../members/nodes';
import { isOutOfReach, viewRemoteMembers } from '../../members/remote-members';
import { membersUpText } from '../../words/members-up';
import { useMemberFacts } from './facts';
import RemoteExplanation from './RemoteExplanation.vue';
import RemoteButtons from './RemoteButtons.vue';
import { useConnectionActions } from './connection-actions';
import { useMemberActions } from './membership/member-actions';
import MemberMenu from './membership/MemberMenu.vue';
import RemoteMembership from './membership/RemoteMembership.vue';
import RemoteTrouble from './RemoteTrouble.vue';

/** A remote cluster in the cluster view: all members that it lists. Their processes cannot be controlled. */
function useRemoteCluster(): ReturnType<ClusterKind['use']> {
  const connection = useConnection();
  const members = useMembers();
  const actions = useConnectionActions();
  const memberActions = useMemberActions();
  const factsOf = useMemberFacts();

  const views = computed(() => viewRemoteMembers(members.state));
  const leader = computed(() => leaderOf(views.value));
  const chosenId = ref<string | null>(null);
  watch(
    () => connection.remote?.id,
    () => (chosenId.value = null),
  );
  const chosen = computed(
    () => views.value.find(({ id }) => id === chosenId.value) ?? leader.value ?? views.value[0] ?? null,
  );

  function badgesOf({ user, endpoints, tls }: RemoteConnection): readonly HeaderBadge[] {
    const plain = endpoints.filter((each) => !each.startsWith('https:'));
    const secure = plain.length < endpoints.length;
    const partly: HeaderBadge = {
      id: 'partly',
      tone: 'danger',
      icon: LockOpen,
      text: t('connections.remote.partly'),
      hint: t('connections.remote.partlyHint', { endpoints: formatList(plain) }),
    };
    const trust: HeaderBadge = tls.skipVerify
      ? {
          id: 'insecure',
          tone: 'danger',
          icon: ShieldOff,
          text: t('connections.remote.insecure'),
          hint: t('connections.remote.insecureHint'),
        }
      : { id: 'tls', tone: 'muted', icon: Lock, text: t('connections.form.tls') };
    return [
      ...(user === null
        ? []
        : [
            {
              id: 'user',
              tone: 'muted' as const,
              icon: UserRound,
              text: t('connections.remote.user', { user }),
            },
          ]),
      ...(secure && (tls.skipVerify || plain.length === 0) ? [trust] : []),
      ...(secure && plain.length > 0 ? [partly] : []),
    ];
  }

  const parts = computed(() => {
    const remote = connection.remote;
    if (!remote) return null;
    const { name } = remote;
    return {
      name,
      menuLabel: t('connections.remote.menu', { name }),
      menu: actions.menu(remote),
      badges: badgesOf(remote),
      story: members.error
        ? [{ icon: CircleAlert, tone: 'text-danger', text: t('connections.remote.unconnected') }]
        : storyLines(members.state),
      ringLabel: t('connections.remote.ring', { name }),
      linkTrouble: () => null,
      vacancy: members.state?.health.vacancy ?? null,
      elected: null,
      members: views.value,
      chosen: chosen.value,
      detailLabel: t('connections.remote.detail', { name: chosen.value?.name ?? '' }),
      facts: chosen.value ? factsOf(chosen.value) : [],
      error: null,
      instead: isOutOfReach(members) ? RemoteTrouble : null,
    };
  });
  const choose = (member: string) => {
    chosenId.value = member;
  };
  const menuOf = (id: string) => {
    const view = views.value.find((each) => each.id === id);
    return view ? memberActions.menu(view) : [];
  };
  return { parts, choose, menuOf, draw: computed(() => null) };
}

/** The headline, and how many members are up. */
function storyLines(report: MembersReport | null): readonly StoryLine[] {
  if (!report) return [headlineLine({ kind: 'connecting' })];
  const { health, rows, list } = report;
  const { headline, answering: up, outage } = health;
  if (up === 0 || outage) return [headlineLine(headline)];
  const text = list ? membersUpText(health) : t('connections.remote.up', { up, n: rows.length }, rows.length);
  const isShort = list !== null && health.up < health.total;
  const look = isShort ? { icon: TriangleAlert, tone: 'text-warn' } : { icon: null, tone: 'text-ink-muted' };
  return [headlineLine(headline), { ...look, text }];
}

export const remoteKind: ClusterKind = {
  kind: 'remote',
  use: useRemoteCluster,
  useMenu: () => {
    const actions = useConnectionActions();
    return (connection) => (connection.kind === 'remote' ? actions.menu(connection.remote) : []);
  },
  headerEnd: RemoteButtons,
  faults: RemoteMembership,
  explanation: RemoteExplanation,
  detailEnd: MemberMenu,
};
