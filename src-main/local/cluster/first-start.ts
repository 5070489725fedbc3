import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Failure } from '../../base/failure';
import { pause } from '../../base/live';
import type { ClusterLinks } from '../links/cluster-links';
import type { LocalNode } from '../node/node';

/** A node that is slower than this finds the others ready to answer. Milliseconds. */
const CLOSED_MS = 1000;
const LOOK_MS = 5;

/**
 * Starts the nodes of a new cluster with `launch`, and saves them up to two seconds. A new etcd asks each peer whether it is a member already
 * (`isMemberBootstrapped`), and answers no such question meanwhile. So nodes that start together wait for each other, a second
 * for each. Here they find the peer ports closed, and go on at once.
 */
export function startFirstTime(
  nodes: readonly LocalNode[],
  links: Pick<ClusterLinks, 'withPeerPortsClosed'>,
  launch: () => Promise<Failure[]>,
): Promise<Failure[]> {
  if (nodes.length === 1) return launch();
  return links.withPeerPortsClosed(nodes, async () => {
    const failures = await launch();
    const end = performance.now() + CLOSED_MS;
    while (nodes.some(hasYetToAsk) && performance.now() < end) await pause(LOOK_MS);
    return failures;
  });
}

/** etcd begins its write-ahead log right after it has asked. */
function hasYetToAsk({ lives, dataFolder }: LocalNode): boolean {
  return lives && !['wal.tmp', 'wal'].some((name) => existsSync(join(dataFolder, 'member', name)));
}
