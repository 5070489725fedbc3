import { expect, it, onTestFinished } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { CommandLog } from '../../../src-main/etcdctl/command-log';
import { Jobs } from '../../../src-main/jobs/jobs';
import { Leases } from '../../../src-main/leases/leases';
import { leaseSource } from '../../../src-main/leases/source';
import { startCluster } from '../../support/etcd/etcd';

const connection = { kind: 'remote', id: 'r' } as const;

/** A cluster with the lease 7b, and the engine's lease area on it. */
async function startWithLease() {
  const cluster = await startCluster({ size: 1 });
  onTestFinished(() => cluster.dispose());
  const client = new EtcdClient({ endpoints: cluster.endpoints, log: silentLog });
  onTestFinished(() => client.dispose());
  const leases = new Leases({
    jobs: new Jobs({ log: silentLog }),
    source: () => leaseSource(() => client),
    recorder: new CommandLog(),
    log: silentLog,
  });
  onTestFinished(() => leases.dispose());
  await leases.grant(connection, { ttl: 3600, id: '7b' });
  return { cluster, client, leases };
}

it('a lease is not revoked in another cluster than the one where its keys were counted', async () => {
  const { client, leases } = await startWithLease();
  const { cluster: other } = await startWithLease();
  await other.etcdctl(['put', '/theirs', 'kept', '--lease=7b']);
  const { clusterId } = leases.readFrom(connection);
  client.reconnect({ endpoints: other.endpoints });
  for (const confirmed of [1, 0, null])
    await expect(leases.revoke(connection, '7b', confirmed, { clusterId })).rejects.toMatchObject({
      code: 'OTHER_CLUSTER',
    });
  expect(await other.etcdctl(['get', '/theirs', '--print-value-only'])).toBe('kept\n');
});

it('the keys of marked leases are not counted in another cluster', async () => {
  const { client, leases } = await startWithLease();
  const { cluster: other } = await startWithLease();
  const view = leases.view({ connection, list: 'all', sort: 'remaining', descending: false, search: '' });
  onTestFinished(() => view.dispose());
  await expect.poll(() => leases.mark('all').count).toBe(1);
  client.reconnect({ endpoints: other.endpoints });
  await expect(leases.countMarked('all')).rejects.toMatchObject({ code: 'OTHER_CLUSTER' });
});
