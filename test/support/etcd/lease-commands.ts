import type { TestCluster } from './etcd';

/** etcdctl's answer: seconds left and granted, keys; -1 seconds when the lease does not exist. */
export async function timeToLive(cluster: TestCluster, id: string) {
  const output = await cluster.etcdctl(['lease', 'timetolive', id, '--keys']);
  const found = /granted with TTL\((\d+)s\), remaining\((-?\d+)s\)/.exec(output);
  return found
    ? { granted: Number(found[1]), left: Number(found[2]), output }
    : { granted: 0, left: -1, output };
}

export async function grantByEtcdctl(cluster: TestCluster, ttl: number): Promise<string> {
  const output = await cluster.etcdctl(['lease', 'grant', String(ttl)]);
  return (/lease ([0-9a-f]{16}) granted/.exec(output)?.[1] ?? '').replace(/^0+/, '');
}
