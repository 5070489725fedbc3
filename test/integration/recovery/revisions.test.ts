import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { etcdFolders } from '../../support/etcd/etcd';
import { allNodes, clusterOf, LocalFixture, plan } from '../../support/local-clusters';

it.each(etcdFolders())(
  'revisions do not go back in a restore after a recovery, if etcd $version can raise them',
  async (etcd) => {
    const fixture = await LocalFixture.make(etcd);
    onTestFinished(() => fixture.dispose());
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
    const seen = [await billions()];
    await etcdctl('snapshot', 'save', file);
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
