import type { Cluster } from '@shared/contract/local';

/** The living nodes of a cluster that is to keep running, whose links go through the app until they restart. */
export function stillLinked({ keepRunning, nodes }: Cluster): readonly string[] {
  if (!keepRunning || nodes.length === 1) return [];
  return nodes.filter(({ isLinked }) => isLinked).map(({ name }) => name);
}
