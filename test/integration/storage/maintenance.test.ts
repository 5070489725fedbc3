import { gainOf } from '@shared/etcd/space';
import { describe, expect, it } from 'vitest';
import { isFailure } from '../../../src-main/base/failure';
import { put, range } from '../../../src-main/etcd/calls/kv';
import { KV } from '../../../src-main/etcd/gen/kv_pb';
import { etcdFolders, startCluster } from '../../support/etcd/etcd';
import { forTest } from '../../support/for-test';
import { connection, serveStorage } from '../../support/served-storage';
import { until } from '../../support/until';

const MIB = 2 ** 20;
const { signal } = new AbortController();

describe.each(etcdFolders())('with etcd $version', ({ folder }) => {
  it('a defragmentation under a workload takes the leader last, and loses no acknowledged write', async () => {
    const cluster = await forTest(startCluster({ folder, size: 3 }));
    const { storage, client, churn, ended, steps } = serveStorage(cluster.endpoints);
    await churn(40);
    await ended(storage.compact(connection, 41n));
    for (const member of (await storage.current(connection)).members) expect(member.inUse).toBeLessThan(MIB);

    const acknowledged: string[] = [];
    let isWriting = true;
    const writers = [0, 1, 2].map(async (writer) => {
      for (let at = 0; isWriting; at++) {
        const key = `load/${writer}/${at}`;
        try {
          await put(client, { key: Buffer.from(key), value: Buffer.from(key) });
          acknowledged.push(key);
        } catch (error) {
          if (!isFailure(error)) throw error;
        }
      }
    });
    await until('the workload runs', () => acknowledged.length > 20);
    const before = acknowledged.length;
    const job = storage.defragment(connection, {});
    expect(() => storage.defragment(connection, {})).toThrow('MAINTENANCE_RUNNING');
    const status = await ended(job);
    const during = acknowledged.length - before;
    const underLoad = await storage.compareHashes(connection).finally(() => (isWriting = false));
    await Promise.all(writers);

    expect(status).toMatchObject({ state: 'done', result: { count: 3 } });
    expect(
      status.state === 'done' && 'releasedBytes' in status.result && status.result.releasedBytes,
    ).toBeGreaterThan(9 * MIB);
    expect(steps(job).map((step) => step.split(' ')[0])).toEqual(
      ['follower', 'follower', 'leader'].flatMap((role) => [role, 'catchingUp', 'released']),
    );
    expect(during).toBeGreaterThan(0);
    expect(underLoad.hashes).toHaveLength(3);
    expect(new Set(underLoad.hashes.map(({ hash }) => hash)).size).toBe(1);
    for (const endpoint of cluster.endpoints) {
      const all = { key: Buffer.from('load/'), rangeEnd: Buffer.from('load0') };
      const { kvs } = await client.callAt(endpoint, KV.method.range, all);
      const stored = new Set(kvs.map(({ value }) => Buffer.from(value).toString()));
      expect(acknowledged.filter((key) => !stored.has(key))).toEqual([]);
    }
  });

  it('a compaction keeps the revisions after its own, and its gain shows without another write', async () => {
    const flags = [`--quota-backend-bytes=${8 * MIB}`];
    const cluster = await forTest(startCluster({ folder, size: 1, flags }));
    const { storage, client, churn, ended, recorded } = serveStorage(cluster.endpoints);
    await churn(40);
    expect((await storage.current(connection)).members).toMatchObject([{ name: 'n1', quota: 8 * MIB }]);
    expect(await storage.revisions(connection, signal)).toEqual({ oldest: 1n, newest: 41n });

    expect(await ended(storage.compact(connection, 31n))).toMatchObject({ state: 'done' });
    expect(gainOf((await storage.current(connection)).members)).toBeGreaterThan(2 * MIB);
    expect(await storage.revisions(connection, signal)).toEqual({ oldest: 31n, newest: 41n });
    expect((await range(client, { key: Buffer.from('big'), revision: 31n })).kvs).toHaveLength(1);
    expect(recorded.map(({ command }) => command)).toMatchObject([{ words: ['compact'], args: ['31'] }]);

    await ended(storage.compact(connection, 41n));
    expect(await storage.compareHashes(connection)).toMatchObject({ revision: '41', voters: 1 });
    const elsewhere = await ended(storage.defragment(connection, { clusterId: 'abc' }));
    expect(elsewhere).toMatchObject({ trouble: { failure: { code: 'OTHER_CLUSTER' } } });
  });
});
