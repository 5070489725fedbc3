import type { ClusterRecord } from './record';

/**
 * The ports that a cluster reserves, running or not, with its name. They include a peer port where the members still look for a
 * node: a new node at that port would be taken for the same member.
 */
export function portsOf({ name, nodes }: ClusterRecord): ReadonlyMap<number, string> {
  return new Map(
    nodes.flatMap(({ clientPort, peerPort, movedFrom = peerPort }) =>
      [clientPort, peerPort, movedFrom].map((port) => [port, name]),
    ),
  );
}
