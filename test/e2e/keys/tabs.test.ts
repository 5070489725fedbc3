import { gzipSync } from 'node:zlib';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { TestHome } from '../../support/app/home';
import { startCluster, type TestCluster } from '../../support/etcd/etcd';
import { putAll } from '../../support/etcd/put-all';
import { launchOnField } from '../../support/keys/field-window';
import { KeysView } from '../../support/views/keys-view';

let home: TestHome;
let cluster: TestCluster;
let page: Page;

const put = (pairs: Record<string, string | Buffer>) =>
  putAll(cluster.endpoints[0] ?? '', Object.entries(pairs));
const tab = (name: string) => page.getByRole('tab', { name, exact: true });
const button = (name: string) => page.getByRole('button', { name, exact: true });
const openTabs = () =>
  page
    .getByRole('tab', { name: /^#/ })
    .evaluateAll((tabs) => tabs.map((each) => each.getAttribute('aria-label')));

beforeAll(async () => {
  [home, cluster] = await Promise.all([TestHome.make(), startCluster({ size: 1 })]);
  await put({ '#a': 'one', '#b': 'two', '#c': 'three', '#d': 'four' });
  ({ page } = await launchOnField(home, cluster));
});
afterAll(() => Promise.all([home.dispose(), cluster.dispose()]));

it('keys stay open in tabs with their edits, and the tabs survive a reload', async () => {
  const keys = new KeysView(page);
  await keys.row('#a').dblclick();
  await keys.show('#b');
  await keys.type('edited');
  await keys.show('#c');
  await keys.show('#d');
  await expect.poll(openTabs).toEqual(['#a', '#b, unsaved', '#d']);

  await button('Close the tab #b').click();
  await button('Cancel').click();
  await tab('#b, unsaved').click();
  await expect.poll(() => keys.value.innerText()).toBe('edited');
  await page.keyboard.press('Control+Alt+w');
  await button('Discard and close').click();
  await expect.poll(() => keys.value.innerText()).toBe('four');

  await page.reload();
  await expect.poll(openTabs).toEqual(['#a', '#d']);
  await page.keyboard.press('Alt+PageUp');
  await expect.poll(() => keys.value.innerText()).toBe('one');
});

it('a row of a watch shows line breaks as signs, and compressed values decoded without their secrets', async () => {
  await new KeysView(page).row('#a').click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Watch this key' }).click();
  await button('Pause').waitFor();
  await put({ '#a': 'first\nsecond' });
  await page.getByText('first↵second').first().waitFor();
  await cluster.etcdctl(['del', '#a']);
  await put({ '#a': gzipSync('{"rps":500}') });
  await page.getByText('"rps":500').waitFor();
  await put({ '#a': gzipSync('{"rps":500,"password":"hunter2"}') });
  await page.getByText('••••').waitFor();
  expect(await page.getByRole('main').innerText()).not.toContain('hunter2');
});
