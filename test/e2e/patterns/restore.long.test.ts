import { rm } from 'node:fs/promises';
import { expect, it, onTestFinished } from 'vitest';
import { launch } from '../../support/app/app';
import { TestHome } from '../../support/app/home';
import { startCluster } from '../../support/etcd/etcd';
import { PatternsView } from '../../support/patterns/view';
import { ConnectionView } from '../../support/views/connection-view';

it('a playground says that it stopped because the cluster was replaced, until it starts again', async () => {
  const home = await TestHome.make();
  onTestFinished(() => home.dispose());
  const cluster = await startCluster({ size: 1 });
  onTestFinished(() => cluster.dispose());
  // The app notices a replacement by its lower revision.
  for (let n = 0; n < 30; n++) await cluster.etcdctl(['put', 'old', String(n)]);
  const { page } = await launch(home);
  const connection = new ConnectionView(page);
  await connection.openNew();
  await connection.type({ Name: 'one', Endpoints: cluster.endpoints.join() });
  await connection.saveAndConnect();
  const view = new PatternsView(page);
  await view.start('Shared configuration');

  const node = cluster.node('n1');
  await node.kill();
  await rm(node.dataFolder, { recursive: true });
  node.start();
  const notice = page.getByText(
    'The playground stopped because the cluster was restored, or the connection leads to another cluster now',
  );
  await notice.waitFor({ timeout: 40_000 });
  await view.click('Start the playground');
  await view.click('Stop the playground');
  await page.getByRole('button', { name: 'Start the playground' }).waitFor();
  expect(await notice.count()).toBe(0);
});
