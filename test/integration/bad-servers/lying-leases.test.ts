import { expect, it, onTestFinished } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { leaseTimeToLive } from '../../../src-main/etcd/calls/lease';
import { Lease } from '../../../src-main/etcd/gen/lease_pb';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { KeyCounter } from '../../../src-main/leases/key-counter';
import { leaseSource } from '../../../src-main/leases/source';
import { TrackedLease } from '../../../src-main/leases/tracked-lease';
import { answering, encoded, type Lie, LyingServer } from '../../support/etcd/lying-server';

const { output } = Lease.method.leaseTimeToLive;

async function clientOf(lie: Lie): Promise<EtcdClient> {
  const server = await LyingServer.start([[Lease.method.leaseTimeToLive, lie]]);
  onTestFinished(() => server.stop());
  const client = new EtcdClient({ endpoints: [server.endpoint], log: silentLog });
  onTestFinished(() => client.dispose());
  return client;
}

it('a read whose stream is refused backs off, and fails long before its deadline', async () => {
  let calls = 0;
  const client = await clientOf((reply) => {
    calls++;
    reply.refuse();
  });
  await expect(leaseTimeToLive(client, 1n, { keys: false, deadlineMs: 600_000 })).rejects.toMatchObject({
    code: 'ENDPOINT_UNREACHABLE',
  });
  // gRPC repeats each attempt once.
  expect(calls).toBeLessThanOrEqual(24);
});

it.each([
  [1, false],
  [1e5, true],
])('after failed counts of %i bytes, the next one waits: %s', async (bytes, waits) => {
  const client = await clientOf(answering(encoded(output, { TTL: -1n, keys: [new Uint8Array(bytes)] })));
  const counter = new KeyCounter(
    leaseSource(() => client),
    () => 0,
  );
  const { signal } = new AbortController();
  for (let id = 1n; id <= 10n; id++)
    await expect(counter.count(new TrackedLease(id, 0), signal)).rejects.toMatchObject({
      code: 'LEASE_NOT_FOUND',
    });
  expect(counter.dueAt(new TrackedLease(11n, 0)) > 0).toBe(waits);
});
