import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { TestHome } from '../../support/app/home';
import { startCluster, type TestCluster } from '../../support/etcd/etcd';
import { launchOnField } from '../../support/keys/field-window';
import { button, seen } from '../../support/screens';
import { ValueView } from '../../support/views/value-view';
import { WatchView } from '../../support/views/watch-view';

let home: TestHome;
let cluster: TestCluster;
let page: Page;

const CONFIG = 'host: db\nuser: shop\npassword: hunter2\n';
const expectHidden = async () => expect(await page.content()).not.toContain('hunter2');

beforeAll(async () => {
  [home, cluster] = await Promise.all([TestHome.make(), startCluster({ size: 1 })]);
  await cluster.etcdctl(['put', '/shop/db.yaml', CONFIG]);
  ({ page } = await launchOnField(home, cluster));
});
afterAll(async () => {
  await home.dispose();
  await cluster.dispose();
});

it('a password stays hidden in the pane, in a duplicate, and when its key is created again', async () => {
  const view = new ValueView(page);
  await view.open('/shop/db.yaml');
  await view.says('password: ••••••••');
  await page.getByRole('treeitem', { name: '/shop/db.yaml', exact: true }).click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Duplicate…' }).click();
  await page.getByRole('dialog').filter({ hasText: 'password: ••••••••' }).waitFor();
  await expectHidden();
  await button(page, 'Cancel').click();

  await cluster.etcdctl(['del', '/shop/db.yaml']);
  await button(page, 'Create it again…').click();
  await button(page, 'Create it again').waitFor();
  await expectHidden();
  await button(page, 'Create it again').click();
  await view.says('password: ••••••••');
  expect(await cluster.etcdctl(['get', '/shop/db.yaml'])).toContain('hunter2');
});

it('a watch hides a password, and asks before it goes to a file', async () => {
  const view = new WatchView(page);
  await view.open();
  await view.watchEverything();
  await cluster.etcdctl(['put', '/shop/token', 'hunter2']);
  await view.event('PUT', '/shop/token').click();
  await button(page, 'Show secrets').waitFor();
  await expectHidden();
  await button(page, 'Save…').click();
  await button(page, 'Save').click();
  await seen(page, 'These changes hold secrets');
  await button(page, 'Save with secrets').click();
  await seen(page, 'Saved to');
});
