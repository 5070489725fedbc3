import { expect, it, onTestFinished } from 'vitest';
import { launch } from '../../support/app/app';
import { TestHome } from '../../support/app/home';
import { startCluster } from '../../support/etcd/etcd';
import { openArea } from '../../support/views/area';
import { ConnectionView } from '../../support/views/connection-view';
import { LeasesView } from '../../support/views/leases-view';

it('a lease that can no longer be kept alive is announced in another area', async () => {
  const home = await TestHome.make();
  onTestFinished(() => home.dispose());
  const [{ page }, cluster] = await Promise.all([launch(home), startCluster({ size: 1 })]);
  onTestFinished(() => cluster.dispose());
  const connection = new ConnectionView(page);
  await connection.openNew();
  await connection.type({ Name: 'one', Endpoints: cluster.endpoints.join() });
  await connection.saveAndConnect();
  const leases = new LeasesView(page);
  await leases.open();
  const id = await leases.grant(15);
  await page.getByRole('button', { name: 'Keep alive', exact: true }).click();
  await page.getByRole('button', { name: 'Stop keeping alive' }).waitFor();

  await openArea(page, 'Cluster');
  await cluster.etcdctl(['lease', 'revoke', id]);
  await expect.poll(() => page.getByText(`Quorate stopped renewing lease ${id}`).count()).toBeGreaterThan(0);
});
