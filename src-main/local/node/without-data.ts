import { Failure } from '../../base/failure';
import { isUnused, missingData, missingOpenData } from '../data/missing-data';
import { votingNodes } from './member-of';
import type { LocalNode } from './node';

/**
 * Whether a node has no data that could be lost: none at all, or what an etcd left that ended before it was a member, such as
 * one that did not reach the others.
 */
export function isNew({ dataFolder, record }: LocalNode): boolean {
  return isUnused(dataFolder) || (!record.hasData && missingData(dataFolder) !== null);
}

/** The path that a node would lack at its next start; null when it has its data. */
export function missingOf({ dataFolder, lives }: LocalNode): string | null {
  return lives ? missingOpenData(dataFolder) : missingData(dataFolder);
}

/** Throws NODE_DATA_GONE for a node without data, or NODE_NO_DATA_YET if it is still to join. */
export function refuseWithoutData(node: LocalNode, all: readonly LocalNode[]): void {
  const path = missingOf(node);
  if (path === null) return;
  if (node.awaitsData) throw new Failure('NODE_NO_DATA_YET', { node: node.name });
  const hasData = (each: LocalNode) => missingOf(each) === null;
  const voters = votingNodes(all);
  const hasQuorum = voters.filter(hasData).length > voters.length / 2;
  throw new Failure('NODE_DATA_GONE', {
    node: node.name,
    path,
    others: hasQuorum ? 'quorum' : all.some(hasData) ? 'few' : 'none',
  });
}
