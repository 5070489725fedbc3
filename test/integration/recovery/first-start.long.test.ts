import { open } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { erase } from '../../../src-main/local/data/folders';
import { RecordStore } from '../../../src-main/local/record/record-store';
import { etcdFolders } from '../../support/etcd/etcd';
import { allNodes, clusterOf, LocalFixture, plan, startedCluster } from '../../support/local-clusters';
import { forTest } from '../../support/for-test';

/** Leaves what etcd has when it ends right after it made its log: three records, and no entry. */
async function cutShort(nodeFolder: string): Promise<void> {
  const member = join(nodeFolder, 'data', 'member');
  await erase(join(member, 'snap', 'db'));
  const file = await open(join(member, 'wal', '0000000000000000-0000000000000000.wal'), 'r+');
  try {
    const { buffer } = await file.read(Buffer.alloc(256), 0, 256, 0);
    let end = 0;
    for (let record = 0; record < 3; record++)
      end += 8 + buffer.readUInt32LE(end) + (buffer.readUInt8(end + 7) & 7);
    await file.truncate(end);
    await file.truncate(2 ** 20);
  } finally {
    await file.close();
  }
}

describe.each(etcdFolders())('nodes of etcd $version whose logs have no entry', (etcd) => {
  let fixture: LocalFixture;

  async function withEmptyLogs(): Promise<string> {
    fixture = await forTest(LocalFixture.make(etcd));
    const clusters = await fixture.open();
    const id = await startedCluster(clusters, plan(3));
    await fixture.close();
    for (const { folder } of clusterOf(clusters, id).nodes) await cutShort(folder);
    return id;
  }

  it('begin anew when their first start was cut short', async () => {
    const id = await withEmptyLogs();
    const store = await RecordStore.open(fixture.folder);
    for (const record of (await store.readAll()).records)
      await store.write({ ...record, nodes: record.nodes.map((node) => ({ ...node, hasData: undefined })) });
    const clusters = await fixture.open();
    await clusters.start(id);
    await allNodes(clusters, id, 'up');
  });

  it('do not start when they had data before', async () => {
    const id = await withEmptyLogs();
    const clusters = await fixture.open();
    await expect(clusters.start(id)).rejects.toMatchObject({ code: 'NODE_DATA_GONE' });
  });
});
