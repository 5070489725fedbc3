import { expect, it } from 'vitest';
import { etcdFolders } from '../../support/etcd/etcd';
import { allNodes, clusterOf, LocalFixture, plan } from '../../support/local-clusters';
import { forTest } from '../../support/for-test';

it.each(etcdFolders())(
  'a recovery is refused only while there is a quorum, with etcd $version',
  async (etcd) => {
    const fixture = await forTest(LocalFixture.make(etcd));
    const clusters = await fixture.open();
    const id = await clusters.create(plan(2));
    const etcdctl = (...args: string[]) => fixture.etcdctl(clusterOf(clusters, id), ...args);
    await allNodes(clusters, id, 'up');
    await expect(clusters.recoverFrom(id, 'n1')).rejects.toMatchObject({ code: 'RECOVERY_NOT_NEEDED' });

    await etcdctl('user', 'add', 'root:secret');
    await etcdctl('auth', 'enable');
    await expect(clusters.recoverFrom(id, 'n1')).rejects.toMatchObject({ code: 'RECOVERY_NOT_NEEDED' });

    // Both nodes still name their leader at this moment.
    await clusters.disturb(id, { kind: 'cut-off', node: 'n2' });
    await expect(clusters.recoverFrom(id, 'n1')).rejects.toMatchObject({ code: 'RECOVERED_ALONE' });
  },
);
