import type { Belief } from '@shared/contract/playground';
import { expect, it, onTestFinished } from 'vitest';
import { put } from '../../../src-main/etcd/calls/kv';
import { grantLease } from '../../../src-main/etcd/calls/lease';
import { Self } from '../../../src-main/patterns/client/self';
import { startCluster } from '../../support/etcd/etcd';
import { enableAuth } from '../../support/etcd/secured';
import { until } from '../../support/until';

it('a client says that it is refused for as long as its role is revoked', async () => {
  const cluster = await startCluster({ size: 1, flags: ['--bcrypt-cost=4'] });
  onTestFinished(() => cluster.dispose());
  await enableAuth(cluster);
  const role = (verb: string) => cluster.etcdctl(['--user=root:secret', 'user', verb, 'alice', 'alices']);
  const access = {
    endpoints: cluster.endpoints,
    user: { name: 'alice', password: 'wonder land' },
    tls: null,
  };
  const belief: Partial<Belief> = {};
  const self = new Self(
    { name: 'worker-1', role: 'worker', prefix: '/alice/', clusterId: 0n, access, formerKey: null },
    (message) => message.kind === 'belief' && Object.assign(belief, message.belief),
  );
  onTestFinished(() => {
    self.mirror.dispose();
    self.etcd.dispose();
  });
  const write = () => self.insist(() => put(self.etcd, { key: Buffer.from('/alice/lock') }));
  await until('it has listed', () => self.mirror.isLive);
  await write();
  await until('it watches', () => self.mirror.keys.size === 1);

  await role('revoke-role');
  const writing = write();
  await until('it is refused', () => belief.refusal);
  await self.insist(() => grantLease(self.etcd, { ttl: 5 }));
  expect(belief.refusal).toMatchObject({ code: 'PERMISSION_DENIED' });
  await role('grant-role');
  await writing;
  await until('it is refused no more', () => belief.refusal === null);
});
