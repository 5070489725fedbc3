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
