import { cpSync, rmSync } from 'node:fs';
import { describe, expect, it, onTestFinished } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { compact, put } from '../../../src-main/etcd/calls/kv';
import { checkedSince } from '../../../src-main/etcd/calls/went-back';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import * as edits from '../../../src-main/keys/edits';
import { removeInBatches } from '../../../src-main/keys/prefix-removal';
import { etcdFolders, startCluster } from '../../support/etcd/etcd';
import { writerOf } from '../../support/keys/writer';

const bytes = (text: string) => new TextEncoder().encode(text);
/** For a removal that nobody cancels. */
const unwatched = () => ({ signal: new AbortController().signal, deleted: () => undefined });

describe.each(etcdFolders())('in etcd $version,', ({ folder }) => {
  async function start() {
    const cluster = await startCluster({ folder, size: 1 });
    onTestFinished(() => cluster.dispose());
    const [node] = cluster.nodes;
    if (!node) throw new Error('A cluster without a node');
    const client = new EtcdClient({ endpoints: cluster.endpoints, log: silentLog });
    onTestFinished(() => client.dispose());
    return { client, node };
  }

  it('a folder that was counted before the cluster went back to an earlier state is not deleted', async () => {
    const { client, node } = await start();
    await put(client, { key: bytes('f/1'), value: bytes('') });
    await node.kill('SIGTERM');
    cpSync(node.dataFolder, `${node.dataFolder}.copy`, { recursive: true });
    node.start();
    await node.healthy();
    for (let n = 0; n < 10; n++) await put(client, { key: bytes('other'), value: bytes('') });
    const counted = {
      prefix: bytes('f/'),
      // Without the epoch, only etcd's own checks are left, as after a restore that nobody noticed.
      confirmed: { ...(await edits.countPrefix(client, { prefix: bytes('f/') })), epoch: undefined },
    };

    await node.kill();
    rmSync(node.dataFolder, { recursive: true });
    cpSync(`${node.dataFolder}.copy`, node.dataFolder, { recursive: true });
    node.start();
    await node.healthy();
    await put(client, { key: bytes('f/new'), value: bytes('') });
    const wentBack = { code: 'WENT_BACK', data: { revision: counted.confirmed.revision } };
    await expect(edits.removePrefix(writerOf(client), counted, counted.confirmed)).rejects.toMatchObject(
      wentBack,
    );
    for (const scope of ['existing', 'all'] as const)
      await expect(
        removeInBatches(writerOf(client), { ...counted, scope }, unwatched()),
      ).rejects.toMatchObject(wentBack);
    // A restore can also come between the count's check and the transaction.
    const since = { key: bytes('f/1'), revision: BigInt(counted.confirmed.revision) };
    await expect(checkedSince(client, since)).rejects.toMatchObject(wentBack);

    // The other history passes the revision of the count, and is then compacted, as after a restore that raises revisions.
    for (let n = 0; n < 12; n++) await put(client, { key: bytes('other'), value: bytes('') });
    for (const compacted of [0n, BigInt(counted.confirmed.revision) + 1n]) {
      if (compacted > 0n) await compact(client, { revision: compacted });
      for (const remove of [
        () => edits.removePrefix(writerOf(client), counted, counted.confirmed),
        () => removeInBatches(writerOf(client), { ...counted, scope: 'existing' }, unwatched()),
      ])
        await expect(remove()).rejects.toMatchObject({ code: 'COUNT_OUTDATED' });
    }
    expect((await edits.countPrefix(client, counted)).count).toBe(2);
  });

  it('a folder that was counted before a compaction is deleted', async () => {
    const { client } = await start();
    await put(client, { key: bytes('f/1'), value: bytes('') });
    const confirmed = await edits.countPrefix(client, { prefix: bytes('f/') });
    for (let n = 0; n < 3; n++) await put(client, { key: bytes('other'), value: bytes('') });
    await compact(client, { revision: 5n });
    expect(await edits.removePrefix(writerOf(client), { prefix: bytes('f/') }, confirmed)).toMatchObject({
      kind: 'removed',
      deleted: 1,
    });
  });
});
