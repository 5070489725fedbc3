import { Failure } from '../../base/failure';
import { votingNodes } from '../node/member-of';
import type { LocalNode } from '../node/node';
import { missingOf } from '../node/without-data';

/** Throws LAST_COPY for a node with data when the voters among the `others` have lost theirs. A voter that still runs would commit the removal. */
export function refuseDeletion(node: LocalNode, others: readonly LocalNode[]): void {
  const voters = votingNodes(others);
  const areLost = voters.length > 0 && voters.every((voter) => missingOf(voter) !== null);
  if (areLost && !node.awaitsData && missingOf(node) === null)
    throw new Failure('LAST_COPY', { node: node.name });
}
