import { expect, it, onTestFinished, vi } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { ScanEnds } from '../../../src-main/etcd/calls/scan-ends';
import { scan } from '../../../src-main/etcd/calls/scan';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { startCluster } from '../../support/etcd/etcd';
import { putNumbered } from '../../support/etcd/put-all';

const KEYS = 200_000;

it('a scan without an index reads each key once, and does not make etcd walk the rest for each page', async () => {
  const cluster = await startCluster({ size: 1 });
  onTestFinished(() => cluster.dispose());
  const client = new EtcdClient({ endpoints: cluster.endpoints, log: silentLog });
  onTestFinished(() => client.dispose());
  await putNumbered(cluster.endpoints.join(), '/n/', KEYS);
  const answers = vi.spyOn(ScanEnds.prototype, 'learn');

  const keys = [];
  const ranges = [{ key: Buffer.from('/n/'), rangeEnd: Buffer.from('/n0') }];
  for await (const { kvs } of scan(client, ranges, { signal: new AbortController().signal, count: KEYS }))
    keys.push(...kvs.map(({ key }) => String(Buffer.from(key))));

  expect(keys).toEqual(Array.from({ length: KEYS }, (_, at) => `/n/${at}`).sort());
  // Pages of 1,000 keys that all reach to the end would make it walk each key 100 times.
  const walked = answers.mock.calls.reduce((sum, [{ count }]) => sum + Number(count), 0);
  expect(walked / KEYS).toBeLessThan(25);
}, 120_000);
