import { describe, expect, it, onTestFinished } from 'vitest';
import { DisposableStore } from '../../../src-main/base/lifecycle';
import { silentLog } from '../../../src-main/base/log';
import { EtcdClient } from '../../../src-main/etcd/links/client';
import { Leases } from '../../../src-main/leases/leases';
import { leaseSource } from '../../../src-main/leases/source';
import { etcdFolders, startCluster } from '../../support/etcd/etcd';
import { until } from '../../support/until';

const connection = { kind: 'remote', id: 'r1' } as const;

describe.each(etcdFolders())('a revoke that waits for a leader of etcd $version', ({ folder }) => {
  it('does not delete keys that were attached while it waited', async () => {
    const store = new DisposableStore();
    onTestFinished(() => store.dispose());
    const cluster = store.add(await startCluster({ folder, size: 1 }));
    let isLeaderLost = false;
    const client = store.add(
      new EtcdClient({ endpoints: cluster.endpoints, log: silentLog, leaderLost: () => isLeaderLost }),
    );
    const leases = store.add(
      new Leases({
        source: () => leaseSource(() => client),
        recorder: { record: () => undefined },
        jobs: { run: () => expect.unreachable() },
        log: silentLog,
      }),
    );
    const { id } = await leases.grant(connection, { ttl: 600, id: null });

    isLeaderLost = true;
    const revoked = leases.revoke(connection, id, 0);
    await until('it is held', () => client.held.state.value.length === 1);
    await cluster.etcdctl(['put', `--lease=${id}`, 'late', 'kept']);
    isLeaderLost = false;

    expect(await revoked).toEqual({ kind: 'changed', keys: 1 });
    expect(await cluster.etcdctl(['get', 'late'])).toContain('kept');
  });
});
