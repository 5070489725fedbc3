import { computed, type ComputedRef } from 'vue';
import type { Health, Leader } from '@shared/contract/health';
import type { Cluster } from '@shared/contract/local';
import { useClusters } from '../state/clusters';
import { useMembers } from '../../../members/members';
import { leaderOf, needsLook, viewNodes, type NodeView } from '../../../members/nodes';

export interface ShownNodes {
  readonly cluster: ComputedRef<Cluster | null>;
  readonly nodes: ComputedRef<readonly NodeView[]>;
  /** The node that leads. */
  readonly leader: ComputedRef<NodeView | null>;
  /** Who leads, also where that is none of the nodes. */
  readonly named: ComputedRef<Leader | null>;
  /** null until the engine has told it. */
  readonly health: ComputedRef<Health | null>;
  /** Where the voters are only assumed, it takes a leader to prove a quorum. */
  readonly hasQuorum: ComputedRef<boolean>;
  /** The node whose details are open: the chosen one, else the leader, else one in trouble, else the first. */
  readonly chosen: ComputedRef<NodeView | null>;
}

/** The nodes of the current cluster, combined from both stores. */
export function useNodes(): ShownNodes {
  const clusters = useClusters();
  const members = useMembers();
  const cluster = computed(() => clusters.current);
  const nodes = computed(() => (cluster.value ? viewNodes(cluster.value, members.state) : []));
  const leader = computed(() => leaderOf(nodes.value));
  const chosen = computed(
    () =>
      nodes.value.find(({ node }) => node.name === clusters.selectedNode) ??
      leader.value ??
      nodes.value.find(needsLook) ??
      nodes.value[0] ??
      null,
  );
  const health = computed(() => (cluster.value && members.state?.health) ?? null);
  const named = computed(() => health.value?.leader ?? null);
  const hasQuorum = computed(
    () => health.value?.quorum.kind === 'held' && (!health.value.quorum.isAssumed || named.value !== null),
  );
  return { cluster, nodes, leader, named, health, hasQuorum, chosen };
}
