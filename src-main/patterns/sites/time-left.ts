import { signedLeaseId } from '@shared/lease-id';
import { isFailure } from '../../base/failure';
import { leaseTimeToLive } from '../../etcd/calls/lease';
import type { EtcdClient } from '../../etcd/client/client';

/** Asks the leader how long a lease still lasts, in whole seconds. 'unknown' when etcd does not say. */
export async function timeLeft(client: EtcdClient, id: string) {
  try {
    const { ttl, grantedTtl } = await leaseTimeToLive(client, signedLeaseId(id));
    return { left: ttl, ttl: grantedTtl };
  } catch (error) {
    if (!isFailure(error)) throw error;
    return error.code === 'LEASE_NOT_FOUND' ? 'ended' : 'unknown';
  }
}
