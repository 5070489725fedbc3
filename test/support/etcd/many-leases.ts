import { putOperation, txn } from '../../../src-main/etcd/calls/kv';
import { grantLease } from '../../../src-main/etcd/calls/lease';
import type { EtcdClient } from '../../../src-main/etcd/client/client';
import { endpointStatus } from './endpoint-status';
import type { TestCluster } from './etcd';
import type { TestNode } from './etcd-node';

const BATCH = 100;

/** Grants the leases with the IDs 1 to `count`. Lease n has the key `/services/<n % 10>/<n>`. */
export async function grantMany(
  client: EtcdClient,
  count: number,
  ttlOf: (n: number) => number,
): Promise<void> {
  for (let done = 0; done < count; done += BATCH) {
    const batch = Array.from({ length: Math.min(BATCH, count - done) }, (_, at) => done + at + 1);
    await Promise.all(batch.map((n) => grantLease(client, { id: BigInt(n), ttl: ttlOf(n) })));
    const success = batch.map((n) =>
      putOperation({ key: Buffer.from(`/services/${n % 10}/${n}`), lease: BigInt(n) }),
    );
    await txn(client, { success });
  }
}

/** The node that counts the leases down. All nodes must run. */
export async function leaderOf({ folder, endpoints, nodes }: TestCluster): Promise<TestNode> {
  const statuses = await endpointStatus(folder, endpoints);
  const leading = statuses.find(({ Status }) => Status.leader === Status.header.member_id);
  const leader = nodes.find(({ clientUrl }) => clientUrl === leading?.Endpoint);
  if (!leader) throw new Error('Nobody leads');
  return leader;
}
