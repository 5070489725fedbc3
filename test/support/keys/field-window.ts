import { launch } from '../app/app';
import type { TestHome } from '../app/home';
import type { TestCluster } from '../etcd/etcd';
import { ConnectionView } from '../views/connection-view';
import { KeysView } from '../views/keys-view';
import { putField } from './field';

/** Puts the sample keyspaces into a cluster, and starts the app with its keys shown. */
export async function launchOnField(home: TestHome, cluster: TestCluster) {
  await putField(cluster.endpoints);
  const app = await launch(home);
  const connection = new ConnectionView(app.page);
  await connection.openNew();
  await connection.type({ Name: 'Staging', Endpoints: cluster.endpoints.join() });
  await connection.saveAndConnect();
  await connection.member('n1', 'leader').waitFor();
  await new KeysView(app.page).open();
  return app;
}

/** The bytes of a value, as etcdctl reads them; none for a key that does not exist. */
export async function storedIn(cluster: TestCluster, key: string): Promise<Buffer> {
  const answer = await cluster.etcdctl(['get', key, '-w', 'json']);
  return Buffer.from(/"value":"(.*?)"/.exec(answer)?.[1] ?? '', 'base64');
}
