import { type Health, serves } from '@shared/contract/health';
import { reachOf } from '@shared/contract/links';
import { type Cluster, strandedNodes } from '@shared/contract/local';
import type { MembersReport } from '@shared/contract/members';
import type { EngineClient } from '../../src-main/control/client';
import { headlineWords } from '../../src-renderer/words/headline';
import type { Invocation } from '../frame/action';
import { chooseCluster, namesOf } from './choose-cluster';
import { clustersOf, current, membersOf, until } from './live';

/** Enough for nodes with much data to start on a busy machine. Milliseconds. */
const START_MS = 30_000;
/** Votes can be split several times in a row. */
const ELECTION_TIMEOUTS = 10;
/** The story of an election follows its result within milliseconds, unless etcd logs too little. */
const STORY_MS = 1000;

export interface Observed {
  readonly cluster: Cluster;
  readonly report: MembersReport;
}

/**
 * Waits until a cluster has taken in what was done to it, for a limited time: see `isSettled`. If its leader has another
 * term than `termBefore`, waits for the story of that election, too.
 */
export async function settle(
  engine: EngineClient,
  name: string,
  { output, signal }: Pick<Invocation, 'output' | 'signal'>,
  termBefore?: string,
): Promise<Observed> {
  const read = async () => chooseCluster((await current(clustersOf(engine), signal)).clusters, name);
  const cluster = await read();
  const members = membersOf(engine, { kind: 'local', cluster: cluster.id });
  const isDone = ({ health }: MembersReport) => {
    if (isSettled(cluster, health)) return true;
    output.progress(headlineWords(health.headline, true).text);
    return false;
  };
  let report = await until(members, isDone, signal, START_MS + ELECTION_TIMEOUTS * cluster.tuning.electionMs);
  const lacksStory = ({ health: { headline } }: MembersReport) =>
    headline.kind === 'leads' && termBefore !== undefined && headline.term !== termBefore;
  if (lacksStory(report)) report = await until(members, (now) => !lacksStory(now), signal, STORY_MS);
  return { cluster: await read(), report };
}

/** Whether every node that can follow a leader does so, or no node leads where none can. */
export function isSettled(cluster: Cluster, health: Health): boolean {
  const { leader, headline } = health;
  if (!canElect(cluster, health))
    return leader === null && !['asking', 'waiting', 'starting', 'stopping'].includes(headline.kind);
  if (!leader || health.members.some(({ name, isCutOff }) => name === leader.name && isCutOff)) return false;
  const apart = namesOf([
    ...strandedNodes(cluster, leader.name),
    ...cluster.nodes.filter(({ isRemoved }) => isRemoved),
  ]);
  return running(health)
    .filter(({ name }) => !apart.includes(name))
    .every(({ role, term }) => serves(role) && (term ?? leader.term) === leader.term);
}

/** Whether enough voters run and reach each other for a quorum. Those outside Quorate count as running. */
export function canElect({ faults }: Cluster, health: Health): boolean {
  const voters = namesOf(running(health).filter(({ isVoter }) => isVoter));
  const all = faults.map(({ fault }) => fault);
  return voters.length > 0 && reachOf(all, voters).following + health.quorum.untold >= health.quorum.needed;
}

function running({ members }: Health): Health['members'] {
  return members.filter(({ role }) => role !== 'down' && role !== 'paused');
}
