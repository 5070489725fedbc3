import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { connect } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { etcdFolders, isLast } from '../../support/etcd/etcd';
import { allNodes, leader, LocalFixture, nodeOf, plan } from '../../support/local-clusters';

it.each(etcdFolders().filter(isLast))(
  'a leader that is stopped hands over although a client holds up its shutdown; etcd $version',
  async (etcd) => {
    const fixture = await LocalFixture.make(etcd);
    onTestFinished(() => fixture.dispose());
    const clusters = await fixture.open();
    const id = await clusters.create(plan(3));
    await allNodes(clusters, id, 'up');
    const { name, clientPort, logFile } = nodeOf(clusters, id, await leader(clusters, id));
    // A watch holds up the shutdown only now and then. A client that never finishes its handshake always does.
    const client = connect(clientPort, '127.0.0.1').on('error', () => undefined);
    client.write('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n');
    await once(client, 'data');
    setTimeout(() => client.destroy(), 5500);

    await clusters.stopNode(id, name);

    expect(await readFile(logFile, 'utf8')).toContain('starts to transfer leadership');
  },
);
