import { readFile, utimes, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { etcdFolders, isLast } from '../../support/etcd/etcd';
import { clusterOf, LocalFixture, plan, startedCluster } from '../../support/local-clusters';
import { forTest } from '../../support/for-test';

let fixture: LocalFixture;
afterEach(() => void vi.unstubAllEnvs());

it.each(etcdFolders().filter(isLast))(
  'a snapshot file is found below ~, and a folder or a file that has changed is refused, with etcd $version',
  async (etcd) => {
    fixture = await forTest(LocalFixture.make(etcd));
    const clusters = await fixture.open();
    const id = await startedCluster(clusters, plan(1));
    const etcdctl = (...args: string[]) => fixture.etcdctl(clusterOf(clusters, id), ...args);
    await etcdctl('put', 'kept', 'value');
    await etcdctl('snapshot', 'save', join(fixture.folder, 'saved.db'));
    await etcdctl('del', 'kept');
    for (const name of ['HOME', 'USERPROFILE']) vi.stubEnv(name, fixture.folder);
    expect(await clusters.lookAtSnapshot(id, '~/saved.db')).toMatchObject({ keys: 1 });
    await expect(clusters.lookAtSnapshot(id, '~')).rejects.toMatchObject({ code: 'SNAPSHOT_UNUSABLE' });
    const { fingerprint } = await clusters.lookAtSnapshot(id, '~/saved.db');
    await clusters.restore(id, '~/saved.db', fingerprint);
    expect(await etcdctl('get', 'kept', '--print-value-only')).toBe('value\n');

    await etcdctl('snapshot', 'save', join(fixture.folder, 'saved.db'));
    await etcdctl('put', 'kept', 'later');
    await expect(clusters.restore(id, '~/saved.db', fingerprint)).rejects.toMatchObject({
      code: 'SNAPSHOT_CHANGED',
    });
    expect(await etcdctl('get', 'kept', '--print-value-only')).toBe('later\n');

    const file = join(fixture.folder, 'saved.db');
    await utimes(file, 1000, 1000);
    const seen = await clusters.lookAtSnapshot(id, file);
    await writeFile(file, await readFile(file));
    await utimes(file, 1000, 1000);
    await expect(clusters.restore(id, file, seen.fingerprint)).rejects.toMatchObject({
      code: 'SNAPSHOT_CHANGED',
    });
  },
);
