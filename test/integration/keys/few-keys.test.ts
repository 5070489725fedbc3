import { expect, it, onTestFinished } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { fewKeys } from '../../../src-main/etcd/calls/key-pages';
import { put } from '../../../src-main/etcd/calls/kv';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { startCluster } from '../../support/etcd/etcd';

it('a range comes whole only when it has few keys and few bytes at that revision', async () => {
  const cluster = await startCluster({ size: 1 });
  onTestFinished(() => cluster.dispose());
  const client = new EtcdClient({ endpoints: cluster.endpoints, log: silentLog });
  onTestFinished(() => client.dispose());
  const few = (from: string, to: string, revision: bigint) =>
    fewKeys(
      client,
      { key: Buffer.from(from), rangeEnd: Buffer.from(to) },
      revision,
      new AbortController().signal,
    );

  for (let n = 0; n < 33; n++) await put(client, { key: Buffer.from(`a${n}`) });
  await put(client, { key: Buffer.alloc(20_000, 'b') });
  expect(await few('a', 'b', 33n)).toMatchObject({ revision: 33n, count: 32 });
  expect(await few('a', 'b', 34n)).toBeNull();
  expect(await few('b', 'c', 35n)).toBeNull();
});
