import type { Cluster } from '@shared/contract/local';
import type { MembersState } from '@shared/contract/members';
import type { LeaderTrail } from '@shared/health/leader-trail';
import { sampleMembers, withHealth } from '@shared/health/sample.fixture';
import { type NodeView, viewNodes } from './nodes';

export * from '@shared/health/sample.fixture';

/** The nodes of a cluster as the window shows them when its members answer like this. */
export function sampleViews(
  cluster: Cluster,
  state: MembersState | null = sampleMembers(),
  trail: LeaderTrail = [],
): readonly NodeView[] {
  return viewNodes(cluster, state && withHealth(state, { cluster, trail }));
}
