import { expect, it, onTestFinished } from 'vitest';
import { launch } from '../support/app/app';
import { TestHome } from '../support/app/home';
import { etcdFolders, startCluster } from '../support/etcd/etcd';
import { startProxy } from '../support/etcd/proxies';
import { ConnectionView } from '../support/views/connection-view';

const [{ folder } = { folder: '' }] = etcdFolders();

it('a connection through etcd’s gRPC proxy says so, does not crown the proxy, and names the leader by its ID', async () => {
  const home = await TestHome.make();
  onTestFinished(() => home.dispose());
  const [{ page }, cluster] = await Promise.all([launch(home), startCluster({ folder, size: 1 })]);
  onTestFinished(() => cluster.dispose());
  const address = await startProxy(folder, 'grpc-proxy', cluster.endpoints);

  const connections = new ConnectionView(page);
  await connections.openNew();
  await connections.type({ Name: 'proxied', Endpoints: address });
  await connections.saveAndConnect();
  const main = page.getByRole('main');
  await main.getByText('This connection goes through etcd’s gRPC proxy').waitFor();
  await connections.member(address, 'proxy').waitFor();
  expect(
    await main
      .getByText(/ leads \(term/)
      .first()
      .innerText(),
  ).toMatch(/^[\da-f]+ leads/);
});
