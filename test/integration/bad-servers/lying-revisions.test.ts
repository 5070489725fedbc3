import { afterEach, describe, expect, it } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { KV, RangeResponseSchema } from '../../../src-main/etcd/gen/kv_pb';
import { Maintenance } from '../../../src-main/etcd/gen/maintenance_pb';
import { Watch, WatchResponseSchema } from '../../../src-main/etcd/gen/watch_pb';
import { EtcdClient } from '../../../src-main/etcd/links/client';
import { Keyspace } from '../../../src-main/keys/keyspace';
import { etcdSource } from '../../../src-main/keys/source/etcd-source';
import { encoded, LyingServer } from '../../support/etcd/lying-server';
import { until } from '../../support/until';

describe('a member that lies about its revision', () => {
  const ends: (() => unknown)[] = [];
  afterEach(async () => {
    for (const end of ends.splice(0).reverse()) await end();
  });

  /** A cluster of one member that is at revision 5, and says so but for its status and a first listing. */
  async function connect({ claimed, listed = 5n }: { claimed: () => bigint; listed?: bigint }) {
    const header = (revision: bigint) => ({ memberId: 1n, clusterId: 1n, revision });
    let listings = 0;
    const server = await LyingServer.start([
      [
        Maintenance.method.status,
        (reply) => {
          const { output } = Maintenance.method.status;
          reply.send(encoded(output, { header: header(claimed()), leader: 1n, raftTerm: 2n }));
          reply.end();
        },
      ],
      [
        KV.method.range,
        (reply) => {
          const revision = listings++ === 0 ? listed : 5n;
          reply.send(encoded(RangeResponseSchema, { header: header(revision) }));
          reply.end();
        },
      ],
      [
        Watch.method.watch,
        (reply) => {
          reply.send(encoded(WatchResponseSchema, { header: header(5n), created: true }));
          reply.hears(() => reply.send(encoded(WatchResponseSchema, { header: header(5n), watchId: -1n })));
        },
      ],
    ]);
    ends.push(() => server.stop());
    const client = new EtcdClient({ endpoints: [server.endpoint], log: silentLog });
    ends.push(() => client.dispose());
    const keyspace = new Keyspace(etcdSource(client, silentLog), silentLog);
    ends.push(() => keyspace.dispose());
    return { server, client, status: keyspace.status };
  }

  const kinds = (status: Keyspace['status']) => {
    const seen: string[] = [status.value.phase.kind];
    const following = status.onChange(() => seen.push(status.value.phase.kind));
    ends.push(() => following.dispose());
    return seen;
  };

  it.each([1_000_000n, 2n ** 61n])('once, with %s, does not leave the keys behind for good', async (lie) => {
    let claimed = 5n;
    const { client, status } = await connect({ claimed: () => claimed });
    await until('the keys are live', () => status.value.phase.kind === 'live');
    claimed = lie;
    await client.check();
    claimed = 5n;
    const seen = kinds(status);
    await until('the lie is found out', () => client.lineage.newest === 5n, { deadlineMs: 10_000 });
    await until('the keys are live again', () => status.value.phase.kind === 'live');
    expect(status.value.relisted).toBeNull();
    expect(seen.length).toBeLessThanOrEqual(3);
  });

  it.each([1_000_000n, 2n ** 62n, 2n ** 63n - 1n, -1n])(
    'in each status, with %s, has the keys live, and is not asked for ever',
    async (lie) => {
      const { client, server, status } = await connect({ claimed: () => lie });
      const seen = kinds(status);
      const asking = setInterval(() => void client.check(), 200);
      ends.push(() => clearInterval(asking));
      await until('the keys are live', () => status.value.phase.kind === 'live');
      await new Promise((resolve) => setTimeout(resolve, 3000));
      expect(status.value.phase).toEqual({ kind: 'live' });
      expect(status.value.relisted).toBeNull();
      expect(seen.filter((kind) => kind === 'behind').length).toBeLessThanOrEqual(1);
      expect(server.calls.get('Range')).toBeLessThanOrEqual(3);
    },
  );

  it('in the listing of the keys has them listed again', async () => {
    const { status } = await connect({ claimed: () => 5n, listed: 1_000_000n });
    await until('the keys are listed again', () => status.value.relisted?.kind === 'other-history');
    await until('the keys are live', () => status.value.phase.kind === 'live');
    expect(status.value.revision).toBe('5');
  });

  it.each([2n ** 62n, 2n ** 63n - 1n, -1n, 0n])(
    'in the listing of the keys, with %s, is said to send what cannot be read',
    async (listed) => {
      const { status } = await connect({ claimed: () => 5n, listed });
      await until('the keys have failed', () => status.value.phase.kind === 'failed');
      expect(status.value.phase).toMatchObject({
        failure: { code: 'ANSWER_UNREADABLE', data: { reason: { kind: 'revision' } } },
      });
      await until('the keys are live', () => status.value.phase.kind === 'live');
    },
  );
});
