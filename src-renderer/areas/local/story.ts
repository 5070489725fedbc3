import type { Cluster, LeaderChange } from '@shared/contract/local';
import { type NodeState, withoutRemoved } from '@shared/contract/nodes';
import { isDataGone, isRunning } from '@shared/local/running';
import type { NodeView } from '../../members/nodes';
import type { Quorum } from '../../members/quorum';
import { isVoter, type Leader, serves } from '../../members/role';
import { lossOfQuorum, type Lost } from './loss';
import { missingVoters, type Obstacle, obstacleOf } from './obstacle';

/**
 * The cluster's latest event, for one sentence. `asleep`: the user stopped or killed all nodes; `fallen`: none is
 * running, and some failed by themselves or lost their data (`withoutData`, if that is all). `asking`: the nodes run, and what they answer is not known yet. `silent`: enough nodes for a quorum run
 * and do not answer, so one of them may lead. `cause`: the loss that left too few nodes for a quorum, if it is known.
 * `afterMs`: from the loss to the election.
 */
export type Story =
  | { readonly kind: 'asleep' }
  | { readonly kind: 'fallen'; readonly withoutData?: readonly string[] }
  | { readonly kind: 'starting' }
  | { readonly kind: 'stopping' }
  | { readonly kind: 'asking' }
  | { readonly kind: 'silent'; readonly count: number }
  | { readonly kind: 'waiting' }
  | { readonly kind: 'leads'; readonly leader: string; readonly term: string }
  | { readonly kind: 'no-leader'; readonly cause: Lost | null; readonly obstacle?: Obstacle }
  | { readonly kind: 'electing'; readonly lost: Lost }
  | {
      readonly kind: 'elected';
      readonly change: LeaderChange;
      readonly afterMs: number | null;
      readonly isSettled?: true;
    };

/** Returns the latest change of leader, or that an election is running, or why there is no leader. */
export function tellStory(
  cluster: Cluster,
  nodes: readonly NodeView[],
  quorum: Quorum,
  leader: Leader,
): Story {
  const change = cluster.leaderChange;
  // A recovery stops all nodes, and then one leads alone while the old members are still counted.
  const isBetweenSteps = !isRunning(cluster) || (leader !== null && quorum.kind !== 'held');
  if (cluster.busy === 'starting' && isBetweenSteps) return { kind: 'starting' };
  if (!isRunning(cluster)) return storyAtRest(cluster);
  if (cluster.busy === 'stopping') return { kind: 'stopping' };
  if (leader) {
    // The logs of our nodes may end earlier, such as on a full disk.
    return change && BigInt(change.term) >= BigInt(leader.term)
      ? { kind: 'elected', change, afterMs: durationOf(change) }
      : { kind: 'leads', leader: leader.name, term: leader.term };
  }
  if (nodes.some(({ role }) => role === 'asking')) return { kind: 'asking' };
  // An action that is under way may start more nodes.
  const isBusy = cluster.busy !== null || cluster.nodes.some(({ busy }) => busy);
  const canElect = isBusy || missingVoters(nodes, quorum) === 0;
  if (canElect && nodes.some(({ node }) => node.state.kind === 'starting')) return { kind: 'waiting' };
  const voters = nodes.filter(isVoter);
  const silent = voters.filter(({ role, isCutOff }) => role === 'silent' && !isCutOff);
  if (silent.length >= quorum.needed) return { kind: 'silent', count: silent.length };
  const causeFor = (leaders: readonly NodeView[]) => lossOfQuorum(cluster, voters, quorum.needed, leaders);
  if (quorum.kind !== 'held') {
    const obstacle = obstacleOf(cluster, nodes, quorum);
    return { kind: 'no-leader', cause: causeFor(voters), ...(obstacle && { obstacle }) };
  }
  const lost = causeFor(voters.filter(({ name }) => name === change?.leader));
  return lost ? { kind: 'electing', lost } : { kind: 'no-leader', cause: null };
}

/**
 * The same story once nobody needs to know any more how the last leader was lost: it is back, and serves. `told` is the previous
 * result: an election stays settled, whatever happens to that node later.
 */
export function settled(story: Story, nodes: readonly NodeView[], told?: Story | null): Story {
  if (story.kind !== 'elected' || story.afterMs === null) return story;
  if (told?.kind === 'elected' && told.isSettled && told.change.electedAt === story.change.electedAt)
    return told;
  const before = nodes.find(({ name }) => name === story.change.lost?.node);
  if (!before || !serves(before.role) || (before.behind ?? 0n) > 0n) return story;
  return { ...story, change: { ...story.change, lost: null }, afterMs: null, isSettled: true };
}

/** Whether the user stopped or killed a node, and it still has its data. */
export function isDownOnPurpose(state: NodeState): boolean {
  if (isDataGone(state)) return false;
  return state.kind === 'stopped' || (state.kind === 'crashed' && state.byUs);
}

function storyAtRest(cluster: Cluster): Story {
  const troubled = withoutRemoved(cluster.nodes).filter(({ state }) => !isDownOnPurpose(state));
  if (troubled.length === 0) return { kind: 'asleep' };
  return troubled.every(({ state }) => isDataGone(state))
    ? { kind: 'fallen', withoutData: troubled.map(({ name }) => name) }
    : { kind: 'fallen' };
}

function durationOf({ lost, afterMs }: LeaderChange): number | null {
  return lost && lost.how !== 'unknown' ? afterMs : null;
}
