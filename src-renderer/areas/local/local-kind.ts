import { Infinity as Endless, Users } from '@lucide/vue';
import type { LinkFault } from '@shared/contract/links';
import { keepsStatus } from '@shared/contract/members';
import { computed } from 'vue';
import { t } from '../../i18n/text';
import type { ClusterKind, HeaderBadge } from '../../members/cluster-kind';
import { useMembers } from '../../members/members';
import BelowStory from './BelowStory.vue';
import ClusterButtons from './ClusterButtons.vue';
import { menuOfCluster, useClusterActions } from './cluster-actions';
import { useClusters } from './state/clusters';
import { linksDisabledReason } from './faults/disabled-reason';
import { linkTrouble } from './faults/words';
import { announceFailure } from '../../words/announce';
import { useNodeFacts } from './node/facts';
import NodeExplanation from './node/NodeExplanation.vue';
import NodeLogButton from './node/NodeLogButton.vue';
import NodeToolbar from './node/NodeToolbar.vue';
import { useJustElected } from './just-elected';
import { securityBadges } from './security/badges';
import { storyLines } from './story-lines';
import { useNodeActions } from './node/use-node-actions';
import { useNodes } from './node/use-nodes';

/** A local cluster in the cluster view. Its processes are ours, so all actions are available. */
function useLocalCluster(): ReturnType<ClusterKind['use']> {
  const clusters = useClusters();
  const members = useMembers();
  const { cluster, nodes, health, chosen } = useNodes();
  const actions = useClusterActions();
  const nodeActions = useNodeActions();
  const factsOf = useNodeFacts();

  const kept = (): HeaderBadge => ({
    id: 'kept',
    tone: 'accent',
    icon: Endless,
    text: t('local.header.kept'),
    hint: t('local.header.keptHint'),
  });
  const shared = (): HeaderBadge => ({
    id: 'shared',
    tone: 'danger',
    icon: Users,
    text: t('local.header.shared'),
    hint: t('local.header.sharedHint'),
  });

  /** The nodes run, and tell the rest only to users. The story already says when there is no leader to sign in with. */
  const refusal = computed(
    () =>
      members.state?.rows.find((row) => keepsStatus(row) && row.failure?.code !== 'NO_LEADER')?.failure ??
      null,
  );
  const news = useJustElected(() => health.value?.headline);
  const parts = computed(() => {
    const shown = cluster.value;
    if (!shown) return null;
    const { name } = shown;
    const { afterMs = null, lackedQuorum = false } = news.value ?? {};
    return {
      name,
      menuLabel: t('local.header.menu', { name }),
      menu: actions.menu(shown, menuOfCluster),
      badges: [
        ...securityBadges(shown),
        ...(shown.keepRunning ? [kept()] : []),
        ...(shown.isShared ? [shared()] : []),
      ],
      story: storyLines(shown, members.state, news.value !== null),
      ringLabel: t('members.ring.label', { name }),
      linkTrouble: (from: string, to: string) => linkTrouble(shown, from, to),
      vacancy: health.value?.vacancy ?? null,
      elected: afterMs === null ? null : { afterMs, lackedQuorum },
      members: nodes.value,
      chosen: chosen.value,
      detailLabel: t('members.detail.label', { name: chosen.value?.name ?? '' }),
      facts: chosen.value ? factsOf(chosen.value) : [],
      // While the cluster is being deleted its members are unavailable, as the user expects.
      error: clusters.error || shown.busy === 'deleting' ? null : (members.error ?? refusal.value),
      instead: null,
    };
  });
  /** Breaks links as they were drawn in the ring. */
  async function disturb(fault: LinkFault): Promise<void> {
    if (!cluster.value) return;
    const outcome = await clusters.disturb(cluster.value.id, fault);
    if (!outcome.ok && outcome.error !== null) announceFailure(outcome.error, t('local.failed.disturb'));
  }
  const draw = computed(() =>
    cluster.value && linksDisabledReason(cluster.value) === null
      ? {
          pull: (node: string) => void disturb({ kind: 'cut-off', node }),
          divide: (groups: readonly (readonly string[])[]) =>
            void disturb({ kind: 'split', groups: groups.map((group) => [...group]) }),
        }
      : null,
  );
  const choose = (node: string) => {
    clusters.selectedNode = node;
  };
  const menuOf = (id: string) => {
    const view = nodes.value.find((each) => each.id === id);
    return view ? nodeActions.menu(view) : [];
  };
  return { parts, choose, menuOf, draw };
}

export const localKind: ClusterKind = {
  kind: 'local',
  use: useLocalCluster,
  useMenu: () => {
    const actions = useClusterActions();
    const shown = ['start', 'stop', ...menuOfCluster];
    return (connection) => (connection.kind === 'local' ? actions.menu(connection.cluster, shown) : []);
  },
  faults: BelowStory,
  headerEnd: ClusterButtons,
  explanation: NodeExplanation,
  detailEnd: NodeLogButton,
  toolbar: NodeToolbar,
};
