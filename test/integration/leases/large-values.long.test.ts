import { expect, it, onTestFinished } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { put } from '../../../src-main/etcd/calls/kv';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { leaseSource } from '../../../src-main/leases/source';
import { startCluster } from '../../support/etcd/etcd';

it('a search for the leases of keys does not download all of their large values', async ({ signal }) => {
  const cluster = await startCluster({ size: 1 });
  onTestFinished(() => cluster.dispose());
  const client = new EtcdClient({ endpoints: cluster.endpoints, log: silentLog });
  onTestFinished(() => client.dispose());
  for (let n = 0; n < 36; n++)
    await put(client, { key: Buffer.from(`big/${n}`), value: Buffer.alloc(2 ** 20) });
  const ofKeys = (prefix: string) => leaseSource(() => client).ofKeys(Buffer.from(prefix), signal);
  await expect(ofKeys('big/')).rejects.toMatchObject({
    code: 'LEASE_SEARCH_TOO_WIDE',
    data: { count: 36, limit: 32 },
  });
  expect(await ofKeys('big/3')).toHaveProperty('size', 0);
});
