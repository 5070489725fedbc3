import { quorumOf } from '@shared/etcd/quorum';
import { Failure, isFailure } from '../../base/failure';
import { pause } from '../../base/live';
import type { LocalNode } from '../node/node';
import { runs } from '../node/until-serving';
import { isNew } from '../node/without-data';

/** A new member copies the data first: gigabytes take a while. Milliseconds. */
const JOINS_WITHIN_MS = 60_000;
const LOOK_MS = 250;

/**
 * Starts nodes that are to join the others, one after the other: etcd takes in one learner at a time. So a node that stays
 * a learner starts last. A node whose port is taken does not hold up the rest; its failure is thrown at the end.
 * Throws NODE_NOT_JOINED as soon as too few of `all` nodes run to take one in. Returns early once `signal` aborts;
 * the records still say who is to join.
 */
export async function joinInTurn(
  nodes: readonly LocalNode[],
  all: readonly LocalNode[],
  start: (node: LocalNode) => Promise<void>,
  signal?: AbortSignal,
): Promise<void> {
  let taken: Failure | undefined;
  const stays = ({ record }: LocalNode) => record.joins === 'learner';
  for (const node of nodes.toSorted((one, other) => Number(stays(one)) - Number(stays(other)))) {
    if (signal?.aborted) break;
    // Its start would wait for a leader for seconds, and keep a recovery from running meanwhile.
    if (lacksQuorum(all)) throw taken ?? new Failure('NODE_NOT_JOINED', { node: node.name });
    try {
      await start(node);
    } catch (error) {
      if (!isFailure(error) || error.code !== 'NODE_PORT_TAKEN') throw taken ?? error;
      taken ??= error;
    }
    await untilMember(node, all, signal);
  }
  if (taken) throw taken;
}

/** Starts the nodes that have data together, since any of them may have a vote by now. New nodes then join one by one. */
export async function startAll(
  nodes: readonly LocalNode[],
  start: (nodes: readonly LocalNode[]) => Promise<void>,
  signal?: AbortSignal,
): Promise<void> {
  const newcomers = nodes.filter((node) => node.record.joins && !node.lives && isNew(node));
  const known = nodes.filter((node) => !newcomers.includes(node));
  const join = async () => {
    for (const node of known) await untilMember(node, nodes, signal);
    await joinInTurn(newcomers, nodes, (node) => start([node]), signal);
  };
  await start(known).then(join, async (error: unknown) => {
    // Report the first failure, not what follows from it.
    await join().catch(() => undefined);
    throw error;
  });
}

async function untilMember(node: LocalNode, all: readonly LocalNode[], signal?: AbortSignal): Promise<void> {
  const until = performance.now() + JOINS_WITHIN_MS;
  while (node.lives && node.record.joins && performance.now() < until && !signal?.aborted) {
    if (lacksQuorum(all)) throw new Failure('NODE_NOT_JOINED', { node: node.name });
    await pause(LOOK_MS);
  }
}

/** Whether no voter serves, and too few run for an election to change that. */
function lacksQuorum(nodes: readonly LocalNode[]): boolean {
  const voters = nodes.filter(({ record }) => !record.joins && !record.isLearner);
  return !voters.some(({ serves }) => serves) && voters.filter(runs).length < quorumOf(voters.length);
}
