import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { compact, put } from '../../../src-main/etcd/calls/kv';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { countPrefix, removePrefix } from '../../../src-main/keys/edits';
import { removeInBatches } from '../../../src-main/keys/prefix-removal';
import { etcdFolders, startCluster } from '../../support/etcd/etcd';
import { writerOf } from '../../support/keys/writer';

const folder = { prefix: Buffer.from('f/') };
const pair = (key: string) => ({ key: Buffer.from(key), value: Buffer.from('') });

describe.each(etcdFolders())('the members of etcd $version', (etcd) => {
  it('keep the same data when a folder is deleted whose count was compacted', async () => {
    const cluster = await startCluster({ folder: etcd.folder, size: 3 });
    onTestFinished(() => cluster.dispose());
    const clientOf = (endpoint: string) => {
      const made = new EtcdClient({ endpoints: [endpoint], log: silentLog });
      onTestFinished(() => made.dispose());
      return made;
    };
    const members = cluster.endpoints.map(clientOf);
    const client = clientOf(cluster.endpoints[0] ?? '');

    // Compared after each transaction, because a second try would hide that the first one differed.
    const counts: number[][] = [];
    const count = async (member: EtcdClient) => (await countPrefix(member, folder)).count;
    const call = client.call.bind(client);
    vi.spyOn(client, 'call').mockImplementation((method, request, options) =>
      call(method, request, options).finally(async () => {
        if (method.name === 'Txn') counts.push(await Promise.all(members.map(count)));
      }),
    );
    async function compactedCount() {
      await put(client, pair('f/1'));
      const counted = await countPrefix(client, folder);
      await put(client, pair('other'));
      await compact(client, { revision: BigInt(counted.revision) + 1n });
      return counted;
    }

    await removePrefix(writerOf(client), folder, await compactedCount());
    const report = { signal: new AbortController().signal, deleted: () => undefined };
    await removeInBatches(
      writerOf(client),
      { ...folder, confirmed: await compactedCount(), scope: 'all' },
      report,
    );
    expect(counts).toEqual([
      [0, 0, 0],
      [0, 0, 0],
    ]);
  });
});
