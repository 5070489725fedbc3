import { expect, it } from 'vitest';
import { launch } from '../support/app/app';
import { TestHome } from '../support/app/home';
import { Keyboard } from '../support/app/keyboard';
import { startCluster } from '../support/etcd/etcd';
import { putAll } from '../support/etcd/put-all';
import { forTest } from '../support/for-test';
import { ConnectionView } from '../support/views/connection-view';

it('the scan leads from history that fills the database to its key', async () => {
  const cluster = await forTest(startCluster({ size: 1 }));
  const [endpoint = ''] = cluster.endpoints;
  await putAll(
    endpoint,
    Array.from({ length: 60 }, (_, at) => [`/config/${at}`, 'x'.repeat(90)] as const),
  );
  await putAll(
    endpoint,
    Array.from({ length: 20 }, () => ['/jobs/state', 'x'.repeat(100_000)] as const),
  );
  await putAll(endpoint, [['/jobs/state', 'idle']]);
  const { page } = await launch(await forTest(TestHome.make()));
  const connection = new ConnectionView(page);
  await connection.openNew();
  await connection.type({ Name: 'Staging', Endpoints: endpoint });
  await connection.saveAndConnect();
  await connection.member('n1', 'leader').waitFor();

  await new Keyboard(page).command('Find what fills the storage');
  const section = page.getByRole('region', { name: 'What fills it' });
  await section.getByText('History takes 1.9 MiB').waitFor();
  await section.getByRole('list', { name: 'Where the history is' }).getByText('/jobs/state').waitFor();
  const table = section.getByRole('table', { name: 'Folders and keys' });
  const first = () => table.getByRole('row').nth(1).innerText();
  await expect.poll(first).toContain('jobs/');
  await section.getByRole('radio', { name: 'Keys' }).click();
  await expect.poll(first).toContain('config/');

  await table.getByRole('button', { name: '/jobs/' }).click();
  await table.getByRole('link', { name: 'state' }).click();
  await page.getByRole('button', { name: 'Version 21: show history' }).waitFor();
  await page.goBack();
  await table.getByRole('link', { name: 'state' }).waitFor();

  await cluster.etcdctl(['compact', '82']);
  await section.getByText('History takes').waitFor({ state: 'hidden' });
  await expect.poll(first).toMatch(/state\s+15 B\s+15 B\s+0 B/);
});
