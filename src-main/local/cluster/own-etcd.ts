import { realpath } from 'node:fs/promises';
import type { Cluster } from '@shared/contract/local';
import { compareMinors } from '@shared/etcd/versions';
import { Failure, isFailure } from '../../base/failure';
import type { ClusterRecord } from '../record/record';
import type { ClusterContext } from './context';

/** Finds a cluster's own binary. Throws as `resolve` does, but ETCD_GONE instead of NOT_FOUND, to name the missing binary. */
export async function ownEtcd(
  { path, version }: ClusterRecord['etcd'],
  resolve: ClusterContext['resolve'],
): Promise<ClusterRecord['etcd']> {
  try {
    return await resolve(path);
  } catch (error) {
    if (!isFailure(error) || error.code !== 'NOT_FOUND') throw error;
    throw new Failure('ETCD_GONE', { version, path }, { cause: error });
  }
}

/** Returns the etcd, or throws ETCD_REPLACED when it is of another minor version than the one that the user has `chosen`. */
export function asChosen(etcd: ClusterRecord['etcd'], chosen: string): ClusterRecord['etcd'] {
  const { path, version } = etcd;
  if (compareMinors(version, chosen) !== 0) throw new Failure('ETCD_REPLACED', { path, version, chosen });
  return etcd;
}

/** The names of the clusters that use an etcd, or can still go back to it, by its path. */
export function etcdUsers(clusters: readonly Cluster[]): ReadonlyMap<string, readonly string[]> {
  const users = new Map<string, string[]>();
  for (const { name, etcdPath, etcdBefore, rolling } of clusters)
    for (const path of new Set([etcdPath, etcdBefore?.path ?? etcdPath, rolling?.path ?? etcdPath]))
      users.set(path, [...(users.get(path) ?? []), name]);
  return users;
}

/** The record with the present paths of its etcds, which change when the data folder moves. */
export async function withLocatedEtcd(
  record: ClusterRecord,
  locate: (path: string) => Promise<string>,
): Promise<ClusterRecord> {
  async function located(etcd: ClusterRecord['etcd']): Promise<ClusterRecord['etcd']> {
    const path = await locate(etcd.path);
    return path === etcd.path ? etcd : { ...etcd, path, executable: await realpath(path).catch(() => path) };
  }
  const { etcd, before, rolling } = record;
  return {
    ...record,
    etcd: await located(etcd),
    before: before && { ...before, etcd: await located(before.etcd) },
    rolling: rolling && { ...rolling, etcd: await located(rolling.etcd) },
  };
}
