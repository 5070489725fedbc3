import { describe, expect, it, onTestFinished } from 'vitest';
import { DisposableStore } from '../../../src-main/base/lifecycle';
import { silentLog } from '../../../src-main/base/log';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { Leases } from '../../../src-main/leases/leases';
import { leaseSource } from '../../../src-main/leases/source';
import { etcdFolders, startCluster } from '../../support/etcd/etcd';
import { until } from '../../support/until';

const connection = { kind: 'remote', id: 'r1' } as const;

describe.each(etcdFolders())('a revoke with etcd $version', ({ folder }) => {
  async function granted(leaderLost = () => false) {
    const store = new DisposableStore();
    onTestFinished(() => store.dispose());
    const cluster = store.add(await startCluster({ folder, size: 1 }));
    const client = store.add(new EtcdClient({ endpoints: cluster.endpoints, log: silentLog, leaderLost }));
    const leases = store.add(
      new Leases({
        source: () => leaseSource(() => client),
        recorder: { record: () => undefined },
        jobs: { run: () => expect.unreachable() },
        log: silentLog,
      }),
    );
    const { id } = await leases.grant(connection, { ttl: 600, id: null });
    return { cluster, client, leases, id };
  }

  it('does not delete a key that has replaced a confirmed one', async () => {
    const { cluster, leases, id } = await granted();
    await cluster.etcdctl(['put', 'job', '', `--lease=${id}`]);
    const before = await leases.countKeys(connection, id);
    await cluster.etcdctl(['del', 'job']);
    await cluster.etcdctl(['put', 'db', '', `--lease=${id}`]);
    const revoke = (checksum?: number) => leases.revoke(connection, id, 1, { checksum });
    expect(await revoke(before?.checksum)).toEqual({ kind: 'changed', keys: 1 });
    const now = await leases.countKeys(connection, id);
    expect(await revoke(now?.checksum)).toEqual({ kind: 'revoked' });
  });

  it('does not delete keys that were attached while it waited for a leader', async () => {
    let isLeaderLost = false;
    const { cluster, client, leases, id } = await granted(() => isLeaderLost);

    isLeaderLost = true;
    const revoked = leases.revoke(connection, id, 0);
    await until('it is held', () => client.held.state.value.length === 1);
    await cluster.etcdctl(['put', `--lease=${id}`, 'late', 'kept']);
    isLeaderLost = false;

    expect(await revoked).toEqual({ kind: 'changed', keys: 1 });
    expect(await cluster.etcdctl(['get', 'late'])).toContain('kept');
  });
});
