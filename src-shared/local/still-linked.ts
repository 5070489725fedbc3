import type { Cluster } from '../contract/local';

/** Whether its nodes are to reach each other without the app. A single node needs no other. */
export function needsDirectLinks({ keepRunning, nodes }: Cluster): boolean {
  return keepRunning && nodes.length > 1;
}

/** The living nodes of a cluster that is to keep running, whose links go through the app until they restart. */
export function stillLinked(cluster: Cluster): readonly string[] {
  if (!needsDirectLinks(cluster)) return [];
  return cluster.nodes.filter(({ isLinked }) => isLinked).map(({ name }) => name);
}
