import type { DescMethod } from '@bufbuild/protobuf';
import { expect, it, onTestFinished } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { grantLease, keepAliveOnce, leaseTimeToLive } from '../../../src-main/etcd/calls/lease';
import { Lease } from '../../../src-main/etcd/gen/lease_pb';
import { EtcdClient } from '../../../src-main/etcd/links/client';
import { KeyCounter } from '../../../src-main/leases/key-counter';
import { leaseSource } from '../../../src-main/leases/source';
import { TrackedLease } from '../../../src-main/leases/tracked-lease';
import { answering, encoded, type Lie, LyingServer } from '../../support/etcd/lying-server';

const { output } = Lease.method.leaseTimeToLive;

async function clientOf(lie: Lie, method: DescMethod = Lease.method.leaseTimeToLive): Promise<EtcdClient> {
  const server = await LyingServer.start([[method, lie]]);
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

it('a megabyte for the time of a lease is refused before it is sent', async () => {
  const client = await clientOf((reply) => reply.announce(2 ** 20));
  await expect(leaseTimeToLive(client, 1n)).rejects.toMatchObject({
    data: { reason: { kind: 'too-large' } },
  });
});

it('an answer that is much larger than its keys is refused', async () => {
  // Field 15, with 16,384 bytes.
  const padding = [Buffer.from('7a808001', 'hex'), Buffer.alloc(2 ** 14)];
  const client = await clientOf(answering(Buffer.concat([encoded(output, { TTL: 5n }), ...padding])));
  await expect(leaseTimeToLive(client, 1n, { keys: true })).rejects.toMatchObject({
    code: 'ANSWER_UNREADABLE',
  });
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

const endless = { ID: 1n, TTL: 2n ** 63n - 1n };

it('a renewal with an impossible TTL is refused', async () => {
  const method = Lease.method.leaseKeepAlive;
  const client = await clientOf(answering(encoded(method.output, endless)), method);
  await expect(keepAliveOnce(client, 1n)).rejects.toMatchObject({ code: 'ANSWER_UNREADABLE' });
});

it('a grant with an impossible TTL has an unknown outcome', async () => {
  const method = Lease.method.leaseGrant;
  const client = await clientOf(answering(encoded(method.output, endless)), method);
  await expect(grantLease(client, { ttl: 5 })).rejects.toMatchObject({ code: 'OUTCOME_UNKNOWN' });
});
