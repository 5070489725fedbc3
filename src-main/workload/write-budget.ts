import { isAccessDenied } from '@shared/contract/base/refusals';
import { DEFAULT_QUOTA } from '@shared/contract/members';
import { isFailure } from '../base/failure';
import { pause } from '../base/live';
import { Maintenance, type StatusResponse } from '../etcd/gen/maintenance_pb';
import type { EtcdClient } from '../etcd/client/client';
import { linkedAbort } from '../etcd/signals';

/** A write can take twice its size in etcd's pages, and other clients need space, too. */
const SHARE = 1 / 4;

/** What a workload may write to an empty database. Bytes. */
export const MAX_WRITTEN = DEFAULT_QUOTA * SHARE;

/** What it may write when no member reports its size. Bytes. */
export const DEFAULT_WRITE_BUDGET = 4 * 2 ** 20;

/** Once one member has answered, the others get this long. Milliseconds. */
const LATE_MS = 1000;
/** Enough to connect and sign in over a slow link. Milliseconds. */
const LIMIT_MS = 20_000;
/** A proxy passes each try to another member. */
const TRIES = 3;

/**
 * How many bytes a workload may write: a quarter of what the fullest answering member has left; null when none reports it. Each write stays
 * in etcd's history, and a full database refuses the writes of all clients. Before etcd 3.6 a member does not tell its quota, so `quota` counts.
 */
export async function writeBudgetAt(
  client: EtcdClient,
  endpoints: readonly string[],
  quota: number,
  cancelled: AbortSignal,
): Promise<number | null> {
  const asking = linkedAbort(cancelled, AbortSignal.timeout(LIMIT_MS));
  const { signal } = asking;
  const rooms: number[] = [];
  async function ask(endpoint: string, tries: number): Promise<void> {
    try {
      rooms.push(roomIn(await client.callAt(endpoint, Maintenance.method.status, {}, { signal }), quota));
    } catch (error) {
      if (!isFailure(error)) throw error;
      if (!isAccessDenied(error.code)) return tries > 1 ? ask(endpoint, tries - 1) : undefined;
    }
    void pause(LATE_MS, signal).then(() => asking.abort());
  }
  await Promise.all(endpoints.map((endpoint) => ask(endpoint, TRIES)));
  await asking.dispose();
  return rooms.length === 0 ? null : Math.min(MAX_WRITTEN, ...rooms);
}

function roomIn({ dbSize, dbSizeQuota }: StatusResponse, quota: number): number {
  const left = (Number(dbSizeQuota) || quota) - Number(dbSize);
  // A database above the default quota has a larger one, or none.
  return left < 0 && dbSizeQuota <= 0n && quota === DEFAULT_QUOTA ? Infinity : left * SHARE;
}
