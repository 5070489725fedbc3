import { rm } from 'node:fs/promises';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { launch } from '../../support/app/app';
import { TestHome } from '../../support/app/home';
import { Keyboard } from '../../support/app/keyboard';
import { startCluster, type TestCluster } from '../../support/etcd/etcd';
import { ContentsView } from '../../support/keys/contents-view';
import { ConnectionView } from '../../support/views/connection-view';
import { KeysView } from '../../support/views/keys-view';

let home: TestHome;
let cluster: TestCluster;
let page: Page;
let view: ContentsView;
const says = (text: string | RegExp) => page.getByText(text).first().waitFor({ timeout: 40_000 });

beforeAll(async () => {
  home = await TestHome.make();
  [{ page }, cluster] = await Promise.all([launch(home), startCluster({ size: 1 })]);
  await cluster.etcdctl(['put', '/other', 'x']);
  view = new ContentsView(page);
  const connection = new ConnectionView(page);
  await connection.openNew();
  await connection.type({ Name: 'one', Endpoints: cluster.endpoints.join() });
  await connection.saveAndConnect();
  await new KeysView(page).open();
});
afterAll(() => Promise.all([home.dispose(), cluster.dispose()]));

it('an empty folder that gets a key is counted again, and can be deleted', async () => {
  await view.goTo('prefix', '/app/');
  await says('No keys start with this');
  await cluster.etcdctl(['put', '/app/a', 'x']);
  await says('One key.');
  expect(await view.button('Delete folder…').isEnabled()).toBe(true);
});

it('hits and counts do not pass for those of another history', async () => {
  await new Keyboard(page).command('Find in keys and values…');
  await page.getByRole('textbox', { name: 'Search for' }).fill('app');
  await view.button('Search').click();
  await says('1 hit in 2 keys.');
  const node = cluster.node('n1');
  await node.kill();
  await rm(node.dataFolder, { recursive: true });
  node.start();
  await says('The cluster was restored or replaced since then.');
  await says('No keys start with this');
});

it('without an answer, the time of a lease and a search of names say what is not known', async () => {
  const [, lease = ''] = (await cluster.etcdctl(['lease', 'grant', '600'])).split(' ');
  await cluster.etcdctl(['put', '/leased', 'x', `--lease=${lease}`]);
  await view.goTo('key', '/leased');
  await says(/min.* left/);
  await says('at revision 2, live');
  await cluster.node('n1').kill();
  await says('time left unknown');
  await says('as of revision 2');
  await view.button('Search').click();
  await says('0 hits in 1 key. The list of keys was not live');
  await page.keyboard.press('Control+p');
  await page.getByRole('combobox', { name: 'Go to key' }).fill('zz');
  await says('No key matches “zz”. The list of keys was not live');
});
