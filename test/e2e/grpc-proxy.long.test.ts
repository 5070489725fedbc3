import { expect, it, onTestFinished } from 'vitest';
import { launch } from '../support/app/app';
import { TestHome } from '../support/app/home';
import { etcdFolders, startCluster } from '../support/etcd/etcd';
import { startProxy } from '../support/etcd/proxies';
import { ConnectionView } from '../support/views/connection-view';
import { LeasesView } from '../support/views/leases-view';

const [{ folder } = { folder: '' }] = etcdFolders();

it('a connection through etcd’s gRPC proxy says so, does not crown the proxy, names the leader by its ID, and warns before a revoke', async () => {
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

  const leases = new LeasesView(page);
  await leases.open();
  await leases.row(await leases.grant(600)).click();
  await page.getByRole('button', { name: 'Revoke…' }).click();
  await page.getByRole('dialog').getByText('This may delete keys that you cannot see').waitFor();
});
