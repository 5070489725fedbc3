import { DEFAULT_QUOTA } from '@shared/contract/members';
import { isFailure } from '../base/failure';
import { Maintenance } from '../etcd/gen/maintenance_pb';
import type { EtcdClient } from '../etcd/links/client';

/** A write can take twice its size in etcd's pages, and other clients need space, too. */
const SHARE = 1 / 4;

/** What a workload may write to an empty database. Bytes. */
export const MOST_WRITTEN = DEFAULT_QUOTA * SHARE;

/**
 * How many bytes a workload may write: a quarter of what the fullest of these members has left. Each write stays in etcd's history,
 * and a full database refuses the writes of all clients. Before etcd 3.6 a member does not tell its quota, so `quota` counts.
 */
export async function roomAt(
  client: EtcdClient,
  endpoints: readonly string[],
  quota: number,
): Promise<number> {
  const rooms = endpoints.map(async (endpoint) => {
    try {
      const { dbSize, dbSizeQuota } = await client.callAt(endpoint, Maintenance.method.status, {});
      const left = (Number(dbSizeQuota) || quota) - Number(dbSize);
      // A database above the default quota has a larger one, or none.
      return left < 0 && dbSizeQuota <= 0n && quota === DEFAULT_QUOTA ? Infinity : left * SHARE;
    } catch (error) {
      if (!isFailure(error)) throw error;
      return Infinity;
    }
  });
  return Math.min(MOST_WRITTEN, ...(await Promise.all(rooms)));
}
