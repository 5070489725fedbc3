import { execFileSync } from 'node:child_process';
import { readdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { compareMinors } from '@shared/etcd/versions';
import { expect, it, vi } from 'vitest';
import { type EtcdFolder, etcdFolders, isLast } from '../../support/etcd/etcd';
import { allNodes, clusterOf, LocalFixture, nodeOf, plan } from '../../support/local-clusters';
import { forTest } from '../../support/for-test';

/** A cluster of one node, and a snapshot of it. */
async function withSnapshot(etcd: EtcdFolder) {
  const fixture = await forTest(LocalFixture.make(etcd));
  const clusters = await fixture.open();
  const id = await clusters.create(plan(1));
  const etcdctl = (...args: string[]) => fixture.etcdctl(clusterOf(clusters, id), ...args);
  const billions = async () => {
    await allNodes(clusters, id, 'up');
    const { header } = JSON.parse(await etcdctl('put', 'a', '1', '-w=json')) as {
      header: { revision: number };
    };
    return Math.floor(header.revision / 1e9);
  };
  const file = join(fixture.folder, 'snapshot.db');
  await billions();
  await etcdctl('snapshot', 'save', file);
  return { clusters, id, file, billions };
}

it.each(etcdFolders())(
  'revisions do not go back in a restore after a recovery, if etcd $version can raise them',
  async (etcd) => {
    const { clusters, id, file, billions } = await withSnapshot(etcd);
    const seen = [await billions()];
    await clusters.stop(id);
    await clusters.recoverFrom(id, 'n1');
    seen.push(await billions());
    for (let time = 0; time < 2; time++) {
      await clusters.restore(id, file);
      seen.push(await billions());
    }
    const { raises } = await clusters.lookAtSnapshot(id, file);
    expect(seen).toEqual(raises ? [0, 1, 2, 3] : [0, 0, 0, 0]);
  },
);

it.for(etcdFolders().filter(({ version }) => compareMinors(version, '3.6') >= 0))(
  'a snapshot near the highest revision is refused, or does not spoil later restores, with etcd $version',
  async (etcd) => {
    const { clusters, id, file, billions } = await withSnapshot(etcd);
    function below(power: bigint): string {
      const folder = `${file}.${power}`;
      const flags = [
        `--data-dir=${folder}`,
        `--bump-revision=${2n ** power - 1_500_000_000n}`,
        '--mark-compacted',
      ];
      execFileSync(join(etcd.folder, 'etcdutl'), ['snapshot', 'restore', file, ...flags], {
        stdio: 'ignore',
      });
      return join(folder, 'member', 'snap', 'db');
    }
    for (const power of [63n, 62n])
      await expect(clusters.restore(id, below(power))).rejects.toMatchObject({ code: 'SNAPSHOT_UNUSABLE' });
    await clusters.restore(id, below(61n));
    await clusters.restore(id, file);
    expect(await billions()).toBe(1);
  },
);

it.each(etcdFolders().filter(isLast))(
  'two restores in one second each keep the old data, with etcd $version',
  async (etcd) => {
    const { clusters, id, file } = await withSnapshot(etcd);
    vi.useFakeTimers({ toFake: ['Date'] });
    try {
      for (let time = 0; time < 2; time++) await clusters.restore(id, file);
    } finally {
      vi.useRealTimers();
    }
    const kept = readdirSync(nodeOf(clusters, id, 'n1').folder).filter((name) => /^data-\d+$/.test(name));
    expect(kept).toHaveLength(2);
  },
);

it.each(etcdFolders().filter(isLast))(
  'a recovery from data that the user put back reuses no revision, with etcd $version',
  async (etcd) => {
    const { clusters, id, file, billions } = await withSnapshot(etcd);
    const { raises } = await clusters.lookAtSnapshot(id, file);
    await clusters.restore(id, file);
    await clusters.stop(id);
    const { folder } = nodeOf(clusters, id, 'n1');
    const old = readdirSync(folder).find((name) => /^data-\d+$/.test(name)) ?? '';
    rmSync(join(folder, 'data'), { recursive: true });
    renameSync(join(folder, old), join(folder, 'data'));
    await clusters.recoverFrom(id, 'n1');
    expect(await billions()).toBe(raises ? 2 : 0);
  },
);
