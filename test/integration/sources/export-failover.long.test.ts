import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { exportKeys } from '../../../src-main/sources/export-keys';
import { openConnection } from '../../../src-main/sources/open-connection';
import { startCluster } from '../../support/etcd/etcd';
import { leaderOf } from '../../support/etcd/many-leases';
import { putNumbered } from '../../support/etcd/put-all';

const KEYS = 30_000;

it('an export goes on at its revision when the leader that it reads from is killed', async () => {
  const cluster = await startCluster({ size: 3 });
  onTestFinished(() => cluster.dispose());
  const leader = await leaderOf(cluster);
  await putNumbered(leader.clientUrl, '/n/', KEYS);
  const client = new EtcdClient({ endpoints: [leader.clientUrl], log: silentLog });
  onTestFinished(() => client.dispose());
  const { signal } = new AbortController();
  const asked = { kind: 'connection', connection: { kind: 'remote', id: 'c' }, prefix: Buffer.from('/n/') };
  const source = await openConnection(asked, { client, findHits: () => null, signal });
  client.setEndpoints(cluster.endpoints);
  await cluster.etcdctl(['del', '/n/9999']);

  const path = join(cluster.data, 'keys.jsonl');
  let killed;
  const progress = ({ done }) => void (done > 0 && (killed ??= leader.kill()));
  await exportKeys(
    { source, isSelection: false, path, format: 'quorate', secrets: 'include' },
    { signal, progress },
  );
  await killed;

  const lines = (await readFile(path, 'utf8')).trimEnd().split('\n').slice(1, -1);
  expect(lines.map((line) => JSON.parse(line).key)).toEqual(
    Array.from({ length: KEYS }, (_, at) => `/n/${at}`).sort(),
  );
});
