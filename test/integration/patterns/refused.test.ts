import type { Belief } from '@shared/contract/playground';
import { expect, it, onTestFinished } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { put } from '../../../src-main/etcd/calls/kv';
import { grantLease, listLeases } from '../../../src-main/etcd/calls/lease';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { openCredentials } from '../../../src-main/etcd/client/credentials';
import { ClientContext } from '../../../src-main/patterns/client/context';
import { claimSandbox } from '../../../src-main/patterns/playground/sandbox';
import { startCluster } from '../../support/etcd/etcd';
import { enableAuth } from '../../support/etcd/secured';
import { until } from '../../support/until';

it('a client says that it is refused for as long as its role is revoked', async () => {
  const cluster = await startCluster({ size: 1 });
  onTestFinished(() => cluster.dispose());
  await enableAuth(cluster);
  const role = (verb: string) => cluster.etcdctl(['--user=root:secret', 'user', verb, 'alice', 'alices']);
  const spec = {
    endpoints: cluster.endpoints,
    user: { name: 'alice', password: 'wonder land' },
    tls: null,
  };
  const belief: Partial<Belief> = {};
  const self = new ClientContext(
    { name: 'worker-1', role: 'worker', prefix: '/alice/', clusterId: 0n, spec, formerKey: null },
    (message) => message.kind === 'belief' && Object.assign(belief, message.belief),
  );
  onTestFinished(() => {
    self.mirror.dispose();
    self.etcd.dispose();
  });
  const write = () => self.retry(() => put(self.etcd, { key: Buffer.from('/alice/lock') }));
  await until('it has listed', () => self.mirror.isLive);
  await write();
  await until('it watches', () => self.mirror.keys.size === 1);

  await role('revoke-role');
  const writing = write();
  await until('it is refused', () => belief.refusal);
  await self.retry(() => grantLease(self.etcd, { ttl: 5 }));
  expect(belief.refusal).toMatchObject({ code: 'PERMISSION_DENIED' });
  await role('grant-role');
  await writing;
  await until('it is refused no more', () => belief.refusal === null);
});

it('a playground that is refused leaves no lease behind', async () => {
  const cluster = await startCluster({ size: 1 });
  onTestFinished(() => cluster.dispose());
  await enableAuth(cluster);
  const credentials = openCredentials({ user: { name: 'alice', password: 'wonder land' }, tls: null });
  const client = new EtcdClient({ endpoints: cluster.endpoints, credentials, log: silentLog });
  onTestFinished(() => client.dispose());

  const claiming = claimSandbox(client, 'lock', new AbortController().signal);
  await expect(claiming).rejects.toMatchObject({ code: 'PERMISSION_DENIED' });
  expect(await listLeases(client)).toEqual([]);
});
