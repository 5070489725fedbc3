import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { TestHome } from '../../support/app/home';
import { Keyboard } from '../../support/app/keyboard';
import { startCluster, type TestCluster } from '../../support/etcd/etcd';
import { ContentsView } from '../../support/keys/contents-view';
import { launchOnField } from '../../support/keys/field-window';
import { KeysView } from '../../support/views/keys-view';

let home: TestHome;
let cluster: TestCluster;
let page: Page;

beforeAll(async () => {
  [home, cluster] = await Promise.all([TestHome.make(), startCluster({ size: 1 })]);
  ({ page } = await launchOnField(home, cluster));
});
afterAll(async () => {
  await home.dispose();
  await cluster.dispose();
});

const stored = async () => (await cluster.etcdctl(['get', '/undo/', '--prefix'])).trim();
const undo = (toast: string) =>
  page.getByRole('listitem').filter({ hasText: toast }).getByRole('button', { name: 'Undo' }).click();

it('a save and a folder’s deletion are undone from their toasts', async () => {
  const view = new ContentsView(page);
  await cluster.etcdctl(['put', '/undo/a', 'first']);
  await view.goTo('key', '/undo/a');
  await new KeysView(page).type('second');
  await new Keyboard(page).press('ControlOrMeta+s');
  await expect.poll(stored).toBe('/undo/a\nsecond');
  await undo('Saved /undo/a');
  await expect.poll(stored).toBe('/undo/a\nfirst');

  await view.goTo('prefix', '/undo/');
  await view.button('Delete folder…').click();
  await page.getByText('You can undo this.').waitFor();
  await view.button('Delete 1 key').click();
  await expect.poll(stored).toBe('');
  await undo('Deleted one key');
  await expect.poll(stored).toBe('/undo/a\nfirst');
});
