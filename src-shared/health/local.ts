import type { Headline, Health, Obstacle } from '../contract/health';
import { groupsOf } from '../contract/links';
import type { Cluster } from '../contract/local';
import { withoutRemoved } from '../contract/nodes';
import { isDataDamaged, isDataGone, isDownOnPurpose, isRunning } from '../local/running';
import { electionOf, type Narrated } from './election';
import { lossOfQuorum } from './loss';
import { type LocalMember, runs } from './members';

/** What happened in a local cluster before. */
export interface Past extends Narrated {
  /** The node that led last. */
  readonly lastLeader?: string | null;
}

interface Present extends Pick<Health, 'leader' | 'quorum' | 'vacancy'> {
  readonly cluster: Cluster;
  readonly nodes: readonly LocalMember[];
}

/** The parts of health that depend on a local cluster's processes and links. */
export function localVerdict(now: Present, past: Past): Pick<Health, 'headline' | 'vacancy' | 'obstacle'> {
  const { nodes, quorum } = now;
  const headline = headlineOf(now, past);
  const obstacle = obstacleOf(now);
  if (headline.kind === 'starting') return { headline, obstacle, vacancy: null };
  // Processes and links show that there are too few, even when no node answers.
  const able = nodes.filter(({ isCutOff }) => !isCutOff);
  const areTooFew = headline.kind === 'no-leader' && missingVoters({ nodes: able, quorum }) > 0;
  return { headline, obstacle, vacancy: areTooFew || quorum.kind === 'lost' ? 'noQuorum' : now.vacancy };
}

function headlineOf(now: Present, past: Past): Headline {
  const { cluster, nodes, quorum, leader } = now;
  // A recovery stops all nodes, and then one leads alone while the old members are still counted.
  const isBetweenSteps = !isRunning(cluster) || (leader !== null && quorum.kind !== 'held');
  if (cluster.busy === 'starting' && isBetweenSteps) return { kind: 'starting' };
  if (!isRunning(cluster)) return atRest(cluster);
  if (cluster.busy === 'stopping') return { kind: 'stopping' };
  if (leader)
    return electionOf(leader, cluster, past) ?? { kind: 'leads', leader: leader.name, term: leader.term };
  if (nodes.some(({ role }) => role === 'asking')) return { kind: 'asking' };
  // An action that is under way may start more nodes.
  const isBusy = cluster.busy !== null || cluster.nodes.some(({ busy }) => busy);
  const canElect = isBusy || missingVoters(now) === 0;
  if (canElect && nodes.some(({ node }) => node.state.kind === 'starting')) return { kind: 'waiting' };
  const voters = nodes.filter(({ isVoter }) => isVoter);
  const silent = voters.filter(({ role, isCutOff }) => role === 'silent' && !isCutOff);
  if (silent.length >= quorum.needed) return { kind: 'silent', count: silent.length };
  const isHeld = quorum.kind === 'held';
  const lost = lossOfQuorum(
    cluster,
    voters,
    quorum.needed,
    past.lastLeader ?? null,
    isHeld ? 'leader' : 'all',
  );
  return isHeld && lost ? { kind: 'electing', lost } : { kind: 'no-leader', cause: lost };
}

function atRest({ nodes }: Cluster): Headline {
  const failed = withoutRemoved(nodes).filter(({ state }) => !isDownOnPurpose(state));
  if (failed.length === 0) return { kind: 'asleep' };
  const lackData = failed.every(({ state }) => isDataGone(state));
  return { kind: 'fallen', withoutData: lackData ? failed.map(({ name }) => name) : [] };
}

/** How many more voters must run before an election can succeed. Those outside Quorate count as running. */
function missingVoters({ nodes, quorum }: Pick<Present, 'nodes' | 'quorum'>): number {
  const running = nodes.filter((member) => member.isVoter && runs(member));
  return Math.max(0, quorum.needed - quorum.untold - running.length);
}

/** null when it is enough either to start nodes or to heal the links. */
function obstacleOf({ cluster, nodes, quorum }: Present): Obstacle | null {
  const missing = missingVoters({ nodes, quorum });
  if (missing === 0) return null;
  const voters = nodes.filter(({ isVoter }) => isVoter);
  const usable = voters
    .filter(({ node }) => !isDataGone(node.state) && !isDataDamaged(node.state))
    .map(({ name }) => name);
  if (usable.length < voters.length && usable.length + quorum.untold < quorum.needed) return { kind: 'data' };
  const faults = cluster.faults.map(({ fault }) => fault);
  return groupsOf(faults, usable).length > 1 ? { kind: 'links', missing } : null;
}
