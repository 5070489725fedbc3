import { pause } from '../../base/live';
import type { LocalNode } from '../node/node';

/**
 * How long the leader waits for the followers to end. Together with the 4 s of SIGTERM this stays within the 5 s
 * of a close.
 */
const FOLLOWERS_FIRST_MS = 700;

/**
 * Stops followers first. A leader that is told to end hands over its leadership, and waits for seconds when the
 * chosen follower is ending, too; once alone it ends at once. A node that does not end does not hold up the
 * others. Throws the first failure of `stop`.
 */
export async function stopNodes(
  nodes: readonly LocalNode[],
  leader: string | undefined,
  stop: (node: LocalNode) => Promise<void>,
): Promise<void> {
  const living = nodes.filter((node) => node.lives);
  const [last, first] = [
    living.filter(({ name }) => name === leader),
    living.filter(({ name }) => name !== leader),
  ];
  const all = (some: readonly LocalNode[]) => Promise.allSettled(some.map(stop));
  const followers = all(first);
  await Promise.race([followers, pause(FOLLOWERS_FIRST_MS)]);
  const ends = await Promise.all([followers, all(last)]);
  for (const end of ends.flat()) if (end.status === 'rejected') throw end.reason;
}

/**
 * How long etcd may wait after SIGTERM for open calls, such as a watch, before it hands over its leadership: its request timeout.
 * Since etcd 3.5. Milliseconds.
 */
export function drainMs(electionMs: number): number {
  return 5000 + 2 * electionMs;
}
