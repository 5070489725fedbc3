import { afterAll, beforeAll, expect, it } from 'vitest';
import { type App, launch } from '../support/app/app';
import { TestHome } from '../support/app/home';
import { startCluster, type TestCluster } from '../support/etcd/etcd';
import { openArea } from '../support/views/area';
import { ConnectionView } from '../support/views/connection-view';
import { KeysView } from '../support/views/keys-view';

let home: TestHome;
let app: App;
let cluster: TestCluster;
beforeAll(async () => {
  home = await TestHome.make();
  [app, cluster] = await Promise.all([launch(home), startCluster({ size: 1 })]);
  await cluster.etcdctl(['put', 'shop/price', '3']);
});
afterAll(() => Promise.all([cluster.dispose(), home.dispose()]));

it('a service gets access to a folder, and the connection goes on when authentication is turned on', async () => {
  const { page } = app;
  const dialog = page.getByRole('dialog');
  const press = (name: string) => dialog.getByRole('button', { name, exact: true }).click();
  const connections = new ConnectionView(page);
  await connections.openNew();
  await connections.type({ Name: 'staging', Endpoints: cluster.endpoints.join('\n') });
  await connections.saveAndConnect();

  const keys = new KeysView(page);
  await keys.open();
  const folder = page.getByRole('treeitem', { name: /^shop\// }).first();
  await folder.click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Give a service access…' }).click();
  await dialog.getByText('staging').waitFor();
  await press('Create and copy .env');
  await press('Show password');
  const env = await dialog.getByText('ETCDCTL_USER=shop').innerText();
  const password = /^ETCDCTL_PASSWORD=(\w{32})$/m.exec(env)?.[1] ?? '';
  await press('Done');
  await expect.poll(() => folder.getAttribute('aria-description')).toBe('Permissions: shop reads');

  await openArea(page, 'Access');
  await page.getByRole('button', { name: 'Turn authentication on…' }).click();
  await dialog.getByLabel('Password of root', { exact: true }).fill('secret');
  await dialog.getByLabel('Repeat the password', { exact: true }).fill('secret');
  await press('Turn on');
  await page.getByText('Signed in as root').waitFor();
  await page.getByRole('option', { name: /^shop/ }).click();
  await page.getByRole('list', { name: 'What can this user do?' }).getByText('shop/…').waitFor();
  expect(await cluster.etcdctl([`--user=shop:${password}`, 'get', 'shop/price'])).toContain('3');
  await expect(cluster.etcdctl([`--user=shop:${password}`, 'put', 'shop/price', '0'])).rejects.toThrow(
    'permission denied',
  );

  await keys.open();
  await keys.expandAll();
  await keys.row('shop/price').click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Who can read this key?' }).click();
  await expect
    .poll(async () =>
      (await dialog.getByRole('listitem').allInnerTexts()).map((row) => row.replaceAll(/\s+/g, ' ')),
    )
    .toEqual(['root role root reads writes', 'shop role shop reads']);
});
