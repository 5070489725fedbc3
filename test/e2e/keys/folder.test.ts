import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type App, launch } from '../../support/app/app';
import { TestHome } from '../../support/app/home';
import { Keyboard } from '../../support/app/keyboard';
import { startCluster, type TestCluster } from '../../support/etcd/etcd';
import { putAll } from '../../support/etcd/put-all';
import { ContentsView } from '../../support/keys/contents-view';
import { launchOnField } from '../../support/keys/field-window';
import { KeysView } from '../../support/views/keys-view';

let home: TestHome;
let cluster: TestCluster;
let app: App;
let page: Page;
let view: ContentsView;

const put = (pairs: Record<string, string>) => putAll(cluster.endpoints[0] ?? '', Object.entries(pairs));

beforeAll(async () => {
  [home, cluster] = await Promise.all([TestHome.make(), startCluster({ size: 1 })]);
  app = await launchOnField(home, cluster);
  ({ page } = app);
  view = new ContentsView(page);
});
afterAll(async () => {
  await home.dispose();
  await cluster.dispose();
});

it("a folder's count follows its rows", async () => {
  await put({ '/counted/a': '1', '/counted/b': '1', '/counted/c': '1' });
  await view.goTo('prefix', '/counted/');
  await page.getByText('3 keys.').waitFor();
  await put({ '/counted/d': '1', '/counted/e': '1' });
  await expect.poll(() => view.rows(1)).toEqual(['a', 'b', 'c', 'd', 'e']);
  await page.getByText('5 keys.').waitFor();
});

it('a folder that is also a key shows its value and its table', async () => {
  await put({ '/both/': 'own value', '/both/a': '1', '/both/b': '2' });
  await view.goTo('key', '/both/');
  await expect.poll(() => view.rows(2)).toEqual(['a|1', 'b|2']);
  expect(await page.getByRole('textbox', { name: 'Value of /both/' }).innerText()).toContain('own value');
});

it('columns are filled from YAML and Kubernetes values too', async () => {
  await view.goTo('prefix', '/registry/namespaces/');
  await new Keyboard(page).fill(view.field, '.metadata.name\n');
  await expect.poll(() => view.rows(2)).toContain('default|default');
  await put({ '/apps/a': 'spec:\n  replicas: 10\n', '/apps/b': '{"spec":{"replicas":2}}' });
  await view.goTo('prefix', '/apps/');
  await new Keyboard(page).fill(view.field, '$.spec.replicas\n');
  await view.title('.spec.replicas').click();
  await expect.poll(() => view.rows(2)).toEqual(['b|2', 'a|10']);
});

it('columns, their order and the offer to remove the samples are still there after a restart', async () => {
  await new Keyboard(page).command('Put three sample keys');
  await new KeysView(page).row('/sample/greeting').waitFor();
  await app.close();
  ({ page } = await launch(home));
  view = new ContentsView(page);
  await new KeysView(page).open();
  await view.goTo('prefix', '/apps/');
  await expect.poll(() => view.rows(2)).toEqual(['b|2', 'a|10']);
  await view.button('Remove them').click();
  await expect.poll(() => cluster.etcdctl(['get', '--prefix', '/sample/'])).toBe('');
});
