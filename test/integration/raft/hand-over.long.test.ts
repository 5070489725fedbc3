import { readFile } from 'node:fs/promises';
import { expect, it } from 'vitest';
import { etcdFolders, isLast } from '../../support/etcd/etcd';
import { holdUp, leader, LocalFixture, nodeOf, plan, startedCluster } from '../../support/local-clusters';
import { forTest } from '../../support/for-test';

it.each(etcdFolders().filter(isLast))(
  'a leader that is stopped hands over although a client holds up its shutdown; etcd $version',
  async (etcd) => {
    const fixture = await forTest(LocalFixture.make(etcd));
    const clusters = await fixture.open();
    const id = await startedCluster(clusters, plan(3));
    const node = nodeOf(clusters, id, await leader(clusters, id));
    const client = await holdUp(node);
    setTimeout(() => client.destroy(), 5500);

    await clusters.stopNode(id, node.name);

    expect(await readFile(node.logFile, 'utf8')).toContain('starts to transfer leadership');
  },
);
