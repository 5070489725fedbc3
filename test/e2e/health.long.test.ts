import { expect, it } from 'vitest';
import { launch } from '../support/app/app';
import { TestHome } from '../support/app/home';
import { startCluster } from '../support/etcd/etcd';
import { forTest } from '../support/for-test';
import { ConnectionView } from '../support/views/connection-view';

it('one click finds a dead member, and its button leads to the overview', async () => {
  const home = await forTest(TestHome.make());
  const [{ page }, cluster] = await Promise.all([launch(home), forTest(startCluster({ size: 3 }))]);
  const connections = new ConnectionView(page);
  await connections.openNew();
  await connections.type({ Name: 'staging', Endpoints: cluster.endpoints.join('\n') });
  await connections.saveAndConnect();
  await page.getByRole('tab', { name: 'Health' }).click();
  await page.getByRole('button', { name: 'Check health' }).click();
  await page.getByRole('button', { name: 'Copy as Markdown' }).waitFor();

  await cluster.node('n3').kill();
  await cluster.healthy();
  await page.getByRole('button', { name: 'Check again' }).click();
  const finding = page.getByRole('listitem').filter({ hasText: 'Fault tolerance' });
  expect(await finding.innerText()).toContain('2 of 3 voters are up. The next failure stops the cluster.');
  await finding.getByRole('button', { name: 'Open Overview' }).click();
  await page.getByRole('tab', { name: 'Overview', selected: true }).waitFor();
});
