import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { launch } from '../../support/app/app';
import { TestHome } from '../../support/app/home';
import { startCluster } from '../../support/etcd/etcd';
import { forTest } from '../../support/for-test';
import { makeKey, TestSshd } from '../../support/routes/sshd';
import { KeysView } from '../../support/views/keys-view';

// Electron has another TLS library than Node, which supplies the ciphers and signatures of SSH.
test('keys arrive through a jump host with each type of key, also after the tunnel was killed', async () => {
  const [jump, server] = [await forTest(TestSshd.start()), await forTest(TestSshd.start())];
  const cluster = await forTest(startCluster({ size: 1 }));
  const home = await forTest(TestHome.make());
  jump.trustIn(home.data, 'host-ecdsa');
  server.trustIn(home.data);
  const keyFile = join(home.folder, 'rsa');
  jump.authorize(makeKey(keyFile, { type: 'rsa' }));
  const connection = {
    ...{ id: 'a1b2c3d4', name: 'behind', colour: 'red', endpoints: cluster.endpoints, user: null },
    tls: { ca: null, certificate: null, key: null, serverName: null, skipVerify: false },
    ...{ access: 'read-only', namespace: '', secrets: {} },
    route: { ...server.route, jumps: [{ ...jump.host, keyFile }] },
  };
  await writeFile(
    join(home.data, 'connections.json'),
    JSON.stringify({ version: 3, connections: [connection] }),
  );
  await cluster.etcdctl(['put', 'before', '1']);

  const keys = new KeysView((await launch(home)).page);
  await keys.open();
  await keys.untilRows(['before']);
  jump.dropConnections();
  await cluster.etcdctl(['put', 'later', '2']);
  await keys.untilRows(['before', 'later']);
  expect(server.log.match(/Accepted publickey/g)).toHaveLength(2);
});
