import type { Cluster, NodeState } from '@shared/contract/local';

/** Whether the node has a live process: starting, serving, unhealthy, paused or stopping. */
export function isAlive(node: Cluster['nodes'][number]): boolean {
  return 'pid' in node.state;
}

/** Whether the node's data folder was deleted, so that it cannot start again. */
export function isDataGone(state: NodeState): boolean {
  return 'isDataGone' in state && state.isDataGone === true;
}

/** Whether any process of the cluster is alive. */
export function isRunning(cluster: Cluster): boolean {
  return cluster.nodes.some(isAlive);
}
