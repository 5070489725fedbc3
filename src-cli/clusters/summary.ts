import type { Health } from '@shared/contract/health';
import type { Cluster } from '@shared/contract/local';
import type { MembersReport } from '@shared/contract/members';
import { withoutRemoved } from '@shared/contract/nodes';
import { glanceOf } from '@shared/health/glance';

/** Whether the cluster takes writes, as far as its members tell. A leader needs a moment to notice that it has lost its quorum. */
export function hasQuorum({ leader, isLeaderHidden, vacancy, outage }: Health): boolean {
  return isLeaderHidden ? outage === null : leader !== null && vacancy === null;
}

export function endpointsOf({ nodes }: Cluster): string[] {
  return withoutRemoved(nodes).map(({ clientUrl }) => clientUrl);
}

/** What `--json` prints of a cluster. `cluster` is null for a remote one. */
export function summaryOf(name: string, cluster: Cluster | null, report: MembersReport) {
  const { health, rows } = report;
  return {
    endpoints: cluster ? endpointsOf(cluster) : rows.map(({ endpoint }) => endpoint),
    name,
    leader: health.leader?.name ?? null,
    term: health.leader?.term ?? null,
    hasQuorum: hasQuorum(health),
    isHealthy: health.isWhole && glanceOf(report, cluster !== null).alarms.length === 0,
    headline: health.headline,
    members: health.members.map(({ name, role, endpoint, endpoints, isUp }) => {
      const row = endpoints.length > 0 ? rows.find((each) => each.endpoint === endpoint) : undefined;
      return { name, role, endpoint, isUp, status: row?.status ?? null, failure: row?.failure ?? null };
    }),
    faults: cluster?.faults.map(({ fault }) => fault) ?? [],
  };
}
