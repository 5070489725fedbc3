import { withoutRemoved } from '@shared/contract/nodes';
import type { NamedMember } from '../../etcd/calls/cluster';
import { peerUrl, portIn } from '../process/plan';
import type { LocalNode } from './node';

/** The members may not know a node's new peer port yet. Its name alone proves nothing: a member that was added by hand can have the same. */
export function memberOf(
  { record }: Pick<LocalNode, 'record'>,
  members: readonly NamedMember[],
): NamedMember | undefined {
  const at = (peerPort: number) =>
    members.find(({ peerUrls }) => peerUrls.includes(peerUrl({ ...record, peerPort })));
  const known = at(record.peerPort) ?? at(record.movedFrom ?? record.peerPort);
  if (known || record.joins) return known;
  // After `etcdctl member update`, only the client port tells. A node that moved may still be listed with its old one.
  const ports = [record.clientPort, ...(record.movedFrom === undefined ? [] : [record.movedFrom - 1])];
  return members.find(
    ({ name, clientUrls }) =>
      name === record.name && clientUrls.some((url) => ports.includes(portIn(url) ?? 0)),
  );
}

/** Whether a member is not one of our nodes, because it was added by hand. */
export function isElsewhere(member: NamedMember, nodes: readonly LocalNode[]): boolean {
  return nodes.every((node) => !memberOf(node, [member]));
}

/** The name of the node that runs a member, or will; null when it runs elsewhere. Another etcd can take the port of a removed node. */
export function nodeOf(
  member: NamedMember,
  nodes: readonly Pick<LocalNode, 'name' | 'record' | 'isRemoved'>[],
): string | null {
  const hasStarted = member.name !== '';
  return nodes.find((node) => memberOf(node, [member]) && !(node.isRemoved && hasStarted))?.name ?? null;
}

/** Whether a node has a vote, as far as its record knows. */
export function hasVote({ record, isRemoved }: LocalNode): boolean {
  return !isRemoved && !record.isLearner && !record.joins;
}

/** The nodes that have a vote, as far as their records know. Removed nodes count when no others are left. */
export function votingNodes(all: readonly LocalNode[]): readonly LocalNode[] {
  return withoutRemoved(all).filter(({ record }) => !record.isLearner && !record.joins);
}
