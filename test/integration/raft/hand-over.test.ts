import { readFile } from 'node:fs/promises';
import { expect, it, onTestFinished } from 'vitest';
import { etcdFolders, isLast } from '../../support/etcd/etcd';
import { allNodes, holdUp, leader, LocalFixture, nodeOf, plan } from '../../support/local-clusters';

it.each(etcdFolders().filter(isLast))(
  'a leader that is stopped hands over although a client holds up its shutdown; etcd $version',
  async (etcd) => {
    const fixture = await LocalFixture.make(etcd);
    onTestFinished(() => fixture.dispose());
    const clusters = await fixture.open();
    const id = await clusters.create(plan(3));
    await allNodes(clusters, id, 'up');
    const node = nodeOf(clusters, id, await leader(clusters, id));
    const client = await holdUp(node);
    setTimeout(() => client.destroy(), 5500);

    await clusters.stopNode(id, node.name);

    expect(await readFile(node.logFile, 'utf8')).toContain('starts to transfer leadership');
  },
);
