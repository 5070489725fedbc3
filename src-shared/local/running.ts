import type { Cluster } from '../contract/local';
import type { ClusterNode, NodeState } from '../contract/nodes';

/** Whether the node has a live process: starting, serving, unhealthy, paused or stopping. */
export function isAlive(node: Cluster['nodes'][number]): boolean {
  return 'pid' in node.state;
}

/** Whether the node's data folder was deleted, so that it cannot start again. */
export function isDataGone(state: NodeState): boolean {
  return 'isDataGone' in state && state.isDataGone === true;
}

/** Whether the user stopped or killed the node, and it still has its data. */
export function isDownOnPurpose(state: NodeState): boolean {
  if (isDataGone(state)) return false;
  return state.kind === 'stopped' || (state.kind === 'crashed' && state.byUs);
}

/** Whether the node has a readable copy of the cluster's data, as far as is known. The copy may be behind. */
export function holdsData({ state, awaitsData }: ClusterNode): boolean {
  return !awaitsData && !isDataGone(state) && !isDataDamaged(state);
}

/** Whether the node answers, but gets nothing from its leader. */
export function isStalled(state: NodeState): boolean {
  return state.kind === 'unhealthy' && state.reason.trouble === 'stalled';
}

/** Whether the node still runs on a data folder that was deleted. etcd exits the next time it reads that folder. */
export function isLosingData(state: NodeState): boolean {
  if (state.kind === 'paused') return state.isLosingData === true;
  return state.kind === 'unhealthy' && state.reason.trouble === 'data-gone';
}

/** Whether the node's last run ended because etcd could not read its data. */
export function isDataDamaged(state: NodeState): boolean {
  return state.kind === 'exited' && state.reason?.trouble === 'data-corrupt';
}

/** Whether any process of the cluster is alive. */
export function isRunning(cluster: Cluster): boolean {
  return cluster.nodes.some(isAlive);
}
