import { symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { etcdFolders, isLast } from '../../support/etcd/etcd';
import { clusterOf, LocalFixture, plan, startedCluster } from '../../support/local-clusters';
import { forTest } from '../../support/for-test';

describe.each(etcdFolders().filter(isLast))('a restore with etcd $version', (etcd) => {
  it.skipIf(process.platform === 'win32')('waits for a first node that takes 12 s to serve', async () => {
    const fixture = await forTest(LocalFixture.make(etcd));
    const script = join(fixture.folder, 'etcd');
    const startAfter = (seconds: number) =>
      writeFile(script, `#!/bin/sh\nsleep ${seconds}\nexec '${fixture.binary}' "$@"\n`, { mode: 0o755 });
    for (const tool of ['etcdctl', 'etcdutl'])
      await symlink(join(etcd.folder, tool), join(fixture.folder, tool));
    await startAfter(0);
    const clusters = await fixture.open(script);
    const id = await startedCluster(clusters, plan(1));
    const etcdctl = (...args: string[]) => fixture.etcdctl(clusterOf(clusters, id), ...args);
    const file = join(fixture.folder, 'saved.db');
    await etcdctl('put', 'key', 'saved');
    await etcdctl('snapshot', 'save', file);
    await etcdctl('put', 'key', 'later');

    // As with a long election timeout or a large database.
    await startAfter(12);
    await clusters.restore(id, file);
    expect(await etcdctl('get', 'key', '--print-value-only')).toBe('saved\n');
  });
});
