import { quorumOf } from '@shared/etcd/quorum';
import { isDataGone, isLosingData } from '../../../connection/running';
import type { NodeView } from '../../../members/nodes';
import { isVoter } from '../../../members/role';

/** The names of the nodes that run on deleted data. */
export function losingNodes(nodes: readonly NodeView[]): string[] {
  return nodes.filter(({ node }) => isLosingData(node.state)).map(({ name }) => name);
}

/** What keeps the keys of those nodes. */
export function remedyOf(nodes: readonly NodeView[]): 'replace' | 'recover' | 'save' {
  const isIntact = ({ node }: NodeView) =>
    !node.isRemoved && !isLosingData(node.state) && !isDataGone(node.state);
  const voters = nodes.filter(isVoter);
  // A replacement first removes its member, which takes a quorum of the others.
  if (voters.filter(isIntact).length >= quorumOf(voters.length - 1)) return 'replace';
  return nodes.some(isIntact) ? 'recover' : 'save';
}

/** The names of the nodes whose processes may hold the last copy of some writes. */
export function lastCopies(nodes: readonly NodeView[]): string[] {
  return remedyOf(nodes) === 'replace' ? [] : losingNodes(nodes);
}
