import { pause } from '../../base/live';
import type { LocalNode } from './node';

/** A node that does not serve by then must not hold up others. Milliseconds. */
const SERVES_WITHIN_MS = 10_000;
const LOOK_MS = 50;

/** Whether it has a process that is not paused. */
export function runs({ process }: LocalNode): boolean {
  return process?.pausedSince === null;
}

/** Waits until a node that was started serves, has ended, or takes too long. */
export async function untilServing(
  node: Pick<LocalNode, 'lives' | 'serves'>,
  limitMs = SERVES_WITHIN_MS,
): Promise<void> {
  for (let waited = 0; waited < limitMs && node.lives && !node.serves; waited += LOOK_MS)
    await pause(LOOK_MS);
}

/**
 * Whether all nodes serve. Nodes that run get time for it, because an election or a healed link leaves them without a
 * leader for a moment. False at once when one is down or paused.
 */
export async function allServe(nodes: readonly LocalNode[]): Promise<boolean> {
  for (let waited = 0; waited < SERVES_WITHIN_MS && nodes.every(runs); waited += LOOK_MS) {
    if (nodes.every(({ serves }) => serves)) return true;
    await pause(LOOK_MS);
  }
  return false;
}
