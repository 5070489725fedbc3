import { expect, it } from 'vitest';
import { launch } from '../support/app/app';
import { nodesIn } from '../support/app/cluster-record';
import { TestHome } from '../support/app/home';
import { firstEtcd } from '../support/etcd/etcd';
import { etcdctlAt } from '../support/etcd/etcdctl';
import { forTest } from '../support/for-test';
import { ClusterView } from '../support/views/cluster-view';

it('a cluster goes back to a checkpoint with one click, and that can be undone', async () => {
  const home = await forTest(TestHome.make());
  const { page } = await launch(home);
  const view = new ClusterView(page);
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
  await view.createCustomised({ nodes: 1, quotaMiB: 64 });
  await view.untilLed(1);
  const etcdctl = etcdctlAt(firstEtcd().folder, [`http://127.0.0.1:${nodesIn(home)[0]?.clientPort}`]);
  await etcdctl('put', 'colour', 'red');
  await view.choose('Checkpoints…');
  await page.getByRole('dialog').getByRole('textbox', { name: 'Name' }).fill('seeded');
  await press('Save checkpoint');
  await page.getByRole('rowheader', { name: 'seeded' }).waitFor();
  await etcdctl('put', 'colour', 'blue');

  await press('Go back to seeded');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  await press('Undo');
  await page.getByText('is back at “before-reset”.').first().waitFor();
  expect(await etcdctl('get', 'colour')).toContain('blue');

  await view.choose('Checkpoints…');
  await press('Go back to seeded');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  expect(await etcdctl('get', 'colour')).toContain('red');
});
