import type { Failure } from '../../base/failure';
import { pause } from '../../base/live';
import { missingData } from '../data/missing-data';
import type { ClusterLinks } from '../links/cluster-links';
import type { LocalNode } from '../node/node';

/** The others wait a second for the first node's answer, so a longer wait would gain nothing. Milliseconds. */
const HEAD_START_MS = 1000;
const LOOK_MS = 5;

/**
 * Starts the nodes of a new cluster with `launch`, and saves them up to two seconds. A new etcd asks each peer whether it is a member already
 * (`isMemberBootstrapped`), and answers no such question meanwhile. So nodes that start together wait for each other, a second
 * for each. Here the first node finds the others' ports closed and goes on at once, and then it answers them.
 */
export function startFirstTime(
  [first, ...others]: readonly LocalNode[],
  links: Pick<ClusterLinks, 'withPeerPortsClosed'>,
  launch: () => Promise<Failure[]>,
): Promise<Failure[]> {
  if (!first || others.length === 0) return launch();
  return links.withPeerPortsClosed(others, async () => {
    const failures = await launch();
    const end = performance.now() + HEAD_START_MS;
    // etcd writes its log once it has asked.
    while (first.lives && missingData(first.dataFolder) !== null && performance.now() < end)
      await pause(LOOK_MS);
    return failures;
  });
}
