import type { Cluster } from '@shared/contract/local';
import { withoutRemoved } from '@shared/contract/nodes';
import { keepsStatus, type MembersState } from '@shared/contract/members';
import type { TourStep } from '@shared/contract/settings';
import { isAlive, isRunning } from '@shared/local/running';

/**
 * The state that the tour depends on: the local cluster that is shown, what its members say, and the area that is open.
 */
export interface Scene {
  readonly cluster: Cluster | null;
  readonly members: MembersState | null;
  readonly area: string;
  /** The areas that this window has shown since the step began. */
  readonly seen: ReadonlySet<string>;
}

/** What the bar proposes: a step of the tour, to end what keeps the nodes apart, or a drill as the last thing. */
export type Tip = Exclude<TourStep, 'done'> | 'heal' | 'drill';

/** The commands that do what each step proposes, one after the other. */
export const tourCommands: Readonly<Record<Tip, readonly string[]>> = {
  kill: ['local.killLeader'],
  start: ['local.startRest'],
  heal: ['local.heal'],
  put: ['area.keys', 'keys.sample'],
  watch: ['area.watch', 'watch.history'],
  lease: ['area.leases', 'leases.grant'],
  drill: ['area.drills'],
};

/** The step after what was seen; the same one while the user has not done it. */
export function stepAfter(step: TourStep, { cluster, members, area, seen }: Scene): TourStep {
  if (!cluster || !isRunning(cluster)) return step;
  const nodes = withoutRemoved(cluster.nodes);
  const isWhole = nodes.every(isAlive);
  switch (step) {
    case 'kill':
      // A single node has nobody to take over.
      if (nodes.length < 3) return 'put';
      return isWhole ? step : 'start';
    case 'start':
      return isWhole ? 'put' : step;
    case 'put':
      return (members?.rows ?? []).some(({ status }) => Number(status?.revision ?? 0) > 1) ? 'watch' : step;
    case 'watch':
      return area === 'watch' ? 'lease' : step;
    case 'lease':
      return seen.has('leases') && area === 'drills' ? 'done' : step;
    case 'done':
      return step;
  }
}

/**
 * What to propose now; null for nothing. While nobody leads, the cluster itself is what to look at. The others elect a new
 * leader only if enough of them serve, which a paused node does not. A cluster that wants a user shows nobody its keys.
 */
export function tipFor(step: TourStep, { cluster, members, seen }: Scene): Tip | null {
  if (step === 'done' || cluster === null || !isRunning(cluster)) return null;
  if (cluster.faults.length > 0) return 'heal';
  if (!members?.leader || members.rows.some(keepsStatus)) return null;
  if (step === 'lease' && seen.has('leases')) return 'drill';
  return step !== 'kill' || withoutRemoved(cluster.nodes).every(({ state }) => state.kind === 'up')
    ? step
    : null;
}

/** Whether the bar keeps its height without a tip, so that the ring stays in its place during an election. */
export function reservesSpace(step: TourStep, { cluster, members }: Scene): boolean {
  return step !== 'done' && cluster !== null && isRunning(cluster) && members !== null && !members.leader;
}
