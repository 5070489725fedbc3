import { type Failure, isFailure } from '../../base/failure';
import { pause } from '../../base/live';
import type { LocalNode } from '../node/node';
import { isNew } from '../node/without-data';

/** A new member copies the data first: gigabytes take a while. Milliseconds. */
const JOINS_WITHIN_MS = 60_000;
const LOOK_MS = 250;

/**
 * Starts nodes that are to join the others, one after the other: etcd takes in one learner at a time. A node whose port is
 * taken does not hold up the rest; its failure is thrown at the end.
 */
export async function joinInTurn(
  nodes: readonly LocalNode[],
  start: (node: LocalNode) => Promise<void>,
): Promise<void> {
  let taken: Failure | undefined;
  for (const node of nodes) {
    try {
      await start(node);
    } catch (error) {
      if (!isFailure(error) || error.code !== 'NODE_PORT_TAKEN') throw taken ?? error;
      taken ??= error;
    }
    await untilMember(node);
  }
  if (taken) throw taken;
}

/** Starts nodes together, and then those that are to join them: first those that the others have taken in already. */
export async function startAll(
  nodes: readonly LocalNode[],
  start: (nodes: readonly LocalNode[]) => Promise<void>,
): Promise<void> {
  const joining = nodes.filter(({ record }) => record.joins);
  const isKnown = (node: LocalNode) => node.lives || !isNew(node);
  try {
    await start(nodes.filter((node) => !joining.includes(node)));
  } finally {
    const inTurn = [...joining.filter(isKnown), ...joining.filter((node) => !isKnown(node))];
    await joinInTurn(inTurn, (node) => start([node]));
  }
}

async function untilMember(node: LocalNode): Promise<void> {
  const until = performance.now() + JOINS_WITHIN_MS;
  while (node.lives && node.record.joins && performance.now() < until) await pause(LOOK_MS);
}
