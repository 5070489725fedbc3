import { withoutRemoved } from '@shared/contract/local';
import { Failure } from '../../base/failure';
import { isUnused, missingData } from '../data/missing-data';
import type { LocalNode } from './node';

/**
 * Whether a node has no data that could be lost: none at all, or what an etcd left that ended before it was a member, such as
 * one that did not reach the others.
 */
export function isNew({ dataFolder, record }: LocalNode): boolean {
  return isUnused(dataFolder) || (!record.hasData && missingData(dataFolder) !== null);
}

/** Throws NODE_DATA_GONE for a node without data. */
export function refuseWithoutData(node: LocalNode, all: readonly LocalNode[]): void {
  const path = missingData(node.dataFolder);
  if (path === null) return;
  const hasData = ({ dataFolder }: LocalNode) => missingData(dataFolder) === null;
  const members = withoutRemoved(all);
  const hasQuorum = members.filter(hasData).length > members.length / 2;
  throw new Failure('NODE_DATA_GONE', {
    node: node.name,
    path,
    others: hasQuorum ? 'quorum' : all.some(hasData) ? 'few' : 'none',
  });
}
