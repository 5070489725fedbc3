import { type ClusterNode, voterNodes } from '../contract/nodes';
import { quorumOf } from '../etcd/quorum';
import { holdsData, isLosingData } from './running';

/** The names of the nodes that run on deleted data. */
export function losingNodes(nodes: readonly ClusterNode[]): string[] {
  return nodes.filter(({ state }) => isLosingData(state)).map(({ name }) => name);
}

/** What keeps the keys of those nodes. */
export function remedyOf(nodes: readonly ClusterNode[]): 'replace' | 'recover' | 'save' {
  const intact = nodes.filter((node) => !node.isRemoved && !isLosingData(node.state) && holdsData(node));
  const voters = voterNodes(nodes);
  // A replacement first removes its member, which takes a quorum of the others.
  if (voters.filter((node) => intact.includes(node)).length >= quorumOf(voters.length - 1)) return 'replace';
  return intact.length > 0 ? 'recover' : 'save';
}

/** The names of the nodes whose processes may hold the last copy of some writes. */
export function lastCopies(nodes: readonly ClusterNode[]): string[] {
  return remedyOf(nodes) === 'replace' ? [] : losingNodes(nodes);
}
