import { expect, it, onTestFinished } from 'vitest';
import { launch } from '../../support/app/app';
import { TestHome } from '../../support/app/home';
import { startCluster } from '../../support/etcd/etcd';
import { openArea } from '../../support/views/area';
import { ConnectionView } from '../../support/views/connection-view';
import { LeasesView } from '../../support/views/leases-view';

async function openLeases() {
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
  return { page, cluster, leases };
}

/** Keeps a lease alive, and then opens another area. */
async function keepLeaseAndLeave() {
  const { page, cluster, leases } = await openLeases();
  const id = await leases.grant(15);
  await page.getByRole('button', { name: 'Keep alive', exact: true }).click();
  await page.getByRole('button', { name: 'Stop keeping alive' }).waitFor();
  await openArea(page, 'Cluster');
  return { page, cluster, id };
}

it('the last lease stays selected when it ends', async () => {
  const { page, cluster, leases } = await openLeases();
  await cluster.etcdctl(['lease', 'grant', '600']);
  const id = await leases.grant(900);
  await expect.poll(() => page.getByRole('option').count()).toBe(2);
  await leases.row(id).click();
  await cluster.etcdctl(['lease', 'revoke', id]);
  await page
    .getByRole('region', { name: `Lease ${id}` })
    .getByText('There is no such lease')
    .waitFor();
  await leases.row(id).waitFor({ state: 'detached' });
  expect(await page.getByRole('option', { selected: true }).count()).toBe(0);
});

it('a lease that can no longer be kept alive is announced in another area', async () => {
  const { page, cluster, id } = await keepLeaseAndLeave();
  await cluster.etcdctl(['lease', 'revoke', id]);
  await expect.poll(() => page.getByText(`Quorate stopped renewing lease ${id}`).count()).toBeGreaterThan(0);
});

it('a failed renewal is announced in another area while the lease can still be saved', async () => {
  const { page, cluster, id } = await keepLeaseAndLeave();
  await cluster.dispose();
  await page.getByText(`Quorate cannot renew lease ${id} (one)`).first().waitFor();
  expect(await page.getByText('Quorate stopped renewing').count()).toBe(0);
});
