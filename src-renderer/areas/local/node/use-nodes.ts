import { computed, type ComputedRef } from 'vue';
import type { Cluster } from '@shared/contract/local';
import { useClusters } from '../state/clusters';
import { useMembers } from '../../../members/members';
import {
  leaderNamed,
  leaderOf,
  needsLook,
  quorumOfNodes,
  viewNodes,
  type NodeView,
} from '../../../members/nodes';
import type { Quorum } from '../../../members/quorum';
import type { Leader } from '../../../members/role';

export interface ShownNodes {
  readonly cluster: ComputedRef<Cluster | null>;
  readonly nodes: ComputedRef<readonly NodeView[]>;
  /** The node that leads. */
  readonly leader: ComputedRef<NodeView | null>;
  /** Who leads, also where that is none of the nodes. */
  readonly named: ComputedRef<Leader>;
  readonly quorum: ComputedRef<Quorum>;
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
  const nodes = computed(() => (cluster.value ? viewNodes(cluster.value, members.state, members.trail) : []));
  const leader = computed(() => leaderOf(nodes.value));
  const chosen = computed(
    () =>
      nodes.value.find(({ node }) => node.name === clusters.selectedNode) ??
      leader.value ??
      nodes.value.find(needsLook) ??
      nodes.value[0] ??
      null,
  );
  const named = computed(() => leaderNamed(nodes.value, members.state));
  const quorum = computed(() => quorumOfNodes(nodes.value, members.state, cluster.value));
  const hasQuorum = computed(
    () => quorum.value.kind === 'held' && (!quorum.value.isAssumed || named.value !== null),
  );
  return { cluster, nodes, leader, named, quorum, hasQuorum, chosen };
}
