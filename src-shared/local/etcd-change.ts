import type { FailureValue } from '../contract/base/failures';
import type { Cluster } from '../contract/local';
import { type ClusterNode, isServing, withoutRemoved } from '../contract/nodes';
import { canStepBack, compareMinors, updateOf } from '../etcd/versions';

type Chosen = { readonly path: string; readonly version: string };

/** Whether both are the same choice. The system may put another patch version at a path at any time. */
export function isSameEtcd(a: Chosen, b: Chosen): boolean {
  return a.path === b.path && compareMinors(a.version, b.version) === 0;
}

/** Why etcd `version` must not have data that `written` wrote; null when it may. */
export function dataRefusal(written: string | null, version: string): FailureValue | null {
  if (written === null) return null;
  const update = updateOf(written, version);
  if (update.kind === 'older') return { code: 'ETCD_DOWNGRADE', data: { version, written } };
  if (update.kind !== 'stepwise') return null;
  return { code: 'ETCD_STEPWISE', data: { version, written, first: [...update.first] } };
}

/**
 * Why a running cluster cannot go to another etcd one node at a time; null when it can. An unfinished change can always be finished
 * or taken back, because its nodes may be down for that very reason.
 */
export function rollingRefusal(cluster: Cluster, to: Chosen): FailureValue | null {
  const { name, rolling, version: own, etcdPath } = cluster;
  if (rolling) {
    if (isSameEtcd(to, rolling) || isSameEtcd(to, { path: etcdPath, version: own })) return null;
    return { code: 'ETCD_CHANGE_UNFINISHED', data: { name, from: own, to: rolling.version } };
  }
  const isDown = compareMinors(to.version, own) < 0;
  if (isDown && !canStepBack(own, to.version))
    return { code: 'ETCD_NO_DOWNGRADE', data: { from: own, to: to.version } };
  const refusal = isDown ? null : dataRefusal(cluster.dataVersion, to.version);
  const unready = withoutRemoved(cluster.nodes).find((node) => !isReady(node));
  return refusal ?? (unready ? { code: 'ETCD_CHANGE_NEEDS_NODE', data: { node: unready.name } } : null);
}

function isReady({ state, joins, diskFails }: ClusterNode): boolean {
  return isServing(state) && joins === null && !diskFails;
}
