import type { EtcdClient } from '../client/client';
import type { Upstream } from '../client/upstream';

/** Whether every endpoint in use is known to have been lost at some time since a moment of the lineage's `continuity`. */
export function allLostSince({ endpoints, lineage }: EtcdClient, moment: number): boolean {
  return endpoints.every(
    (endpoint) =>
      lineage.clusterIdentity.isSpare(endpoint) || !lineage.continuity.hasStayed(endpoint, moment),
  );
}

/**
 * As `allLostSince`, when `answering` has just answered. Unless that one has stayed, it probes the others first, because an idle
 * connection can be dead without a sign.
 */
export async function hadOutage(client: EtcdClient, answering: Upstream, moment: number): Promise<boolean> {
  if (client.lineage.continuity.hasStayed(answering.endpoint, moment)) return false;
  if (!allLostSince(client, moment)) await client.check();
  return allLostSince(client, moment);
}
