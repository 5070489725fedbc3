import { readdir, readFile, rename, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { circle, PAGE } from '../../../src-main/etcd/backend/bolt-pages.fixture';
import type { LocalClusters } from '../../../src-main/local/local-clusters';
import { SnapshotTool } from '../../../src-main/local/recovery/snapshot-tool';
import { etcdFolders } from '../../support/etcd/etcd';
import { allNodes, clusterOf, LocalFixture, plan } from '../../support/local-clusters';

describe.each(etcdFolders())('a damaged snapshot of etcd $version', (etcd) => {
  let fixture: LocalFixture;
  let clusters: LocalClusters;
  let id: string;
  let file: string;
  /** The snapshot without its checksum. */
  let whole: Buffer;
  beforeAll(async () => {
    fixture = await LocalFixture.make(etcd);
    clusters = await fixture.open();
    id = await clusters.create(plan(1));
    file = join(fixture.folder, 'saved.db');
    await allNodes(clusters, id, 'up');
    await fixture.etcdctl(clusterOf(clusters, id), 'snapshot', 'save', file);
    whole = (await readFile(file)).subarray(0, -32);
  });
  afterAll(() => fixture.dispose());

  it.each([
    ['is wrong', 32],
    ['is cut off in the middle', 22],
    ['has a byte after it', 33],
  ])('whose checksum %s is refused as soon as it is read', async (_, length) => {
    const altered = `${file}.altered`;
    await writeFile(altered, Buffer.concat([whole, Buffer.alloc(length)]));
    await expect(clusters.lookAtSnapshot(id, altered)).rejects.toMatchObject({ code: 'SNAPSHOT_UNUSABLE' });
  });

  it('whose members lead in a circle is refused before the tool of etcd gets it', async () => {
    const own = BigInt(whole.length / PAGE);
    const damaged = Buffer.concat([whole, circle(own)], whole.length + PAGE);
    // The ID of a bucket's first page follows its name. Pages of earlier transactions have the name, too.
    for (const { index } of whole.toString('latin1').matchAll(/members\0/g))
      damaged.writeBigUInt64LE(own, index + 'members'.length);
    await writeFile(file, damaged);
    const refusal = { code: 'SNAPSHOT_UNUSABLE', data: { path: file, reason: null } };
    await expect(clusters.lookAtSnapshot(id, file)).rejects.toMatchObject(refusal);
    await expect(clusters.restore(id, file)).rejects.toMatchObject(refusal);
    await writeFile(file, whole);
    expect(await clusters.lookAtSnapshot(id, file)).toMatchObject({ keys: 0 });
  });

  it('that takes the place of the file after its check is not restored', async () => {
    const [checked, other] = [`${file}.checked`, `${file}.other`];
    await writeFile(checked, whole);
    await writeFile(other, Buffer.alloc(whole.length));
    const restore = vi.spyOn(SnapshotTool.prototype, 'restore');
    restore.mockImplementationOnce(async function (this: SnapshotTool, ...asked) {
      await rename(other, checked);
      return this.restore(...asked);
    });
    onTestFinished(() => restore.mockRestore());
    await clusters.restore(id, checked);
    expect(await readdir(dirname(other))).not.toContain(basename(other));
    await allNodes(clusters, id, 'up');
    expect(await readdir(clusters.folderOf(id, null))).not.toContain('restoring.db');
  });

  it('is not restored when the cluster is stopped while the file is copied', async () => {
    await writeFile(file, whole);
    const restored = expect(clusters.restore(id, file)).rejects.toMatchObject({ code: 'CANCELLED' });
    await clusters.stop(id);
    await restored;
    expect(await readdir(clusters.folderOf(id, null))).not.toContain('restoring.db');
  });
});
