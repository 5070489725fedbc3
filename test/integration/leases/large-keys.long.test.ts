import { fromBinary } from '@bufbuild/protobuf';
import { expect, it, onTestFinished } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { Lease } from '../../../src-main/etcd/gen/lease_pb';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { LeaseTracker } from '../../../src-main/leases/lease-tracker';
import { leaseSource } from '../../../src-main/leases/source';
import { answering, encoded, LyingServer } from '../../support/etcd/lying-server';

it('the row of a lease with 60 MB of keys gets its time, and does without the count', async () => {
  const { leaseLeases, leaseTimeToLive } = Lease.method;
  const time = answering(encoded(leaseTimeToLive.output, { TTL: 500n, grantedTTL: 600n }));
  const server = await LyingServer.start([
    [leaseLeases, answering(encoded(leaseLeases.output, { leases: [{ ID: 1n }] }))],
    [
      leaseTimeToLive,
      (reply, request) =>
        fromBinary(leaseTimeToLive.input, request).keys ? reply.announce(60e6) : time(reply, request),
    ],
  ]);
  onTestFinished(() => server.stop());
  const client = new EtcdClient({ endpoints: [server.endpoint], log: silentLog });
  onTestFinished(() => client.dispose());
  const tracker = new LeaseTracker({ source: leaseSource(() => client), clock: () => performance.now() });
  onTestFinished(() => tracker.dispose());
  tracker.look({}, [1n]);
  await expect.poll(() => tracker.leases.get(1n)).toMatchObject({ keys: 'too-large', grantedTtl: 600 });
});
