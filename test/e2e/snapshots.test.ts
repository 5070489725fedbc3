import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { launch } from '../support/app/app';
import { TestHome } from '../support/app/home';
import { noTls } from '../support/connection-draft';
import { startCluster, type TestCluster } from '../support/etcd/etcd';
import { unnamedControlsIn } from '../support/unnamed-controls';
import { until } from '../support/until';
import { openArea } from '../support/views/area';
import { KeysView } from '../support/views/keys-view';
import { backUpAndOpen } from '../support/snapshot-screens';

let home: TestHome;
let page: Page;
let cluster: TestCluster;

beforeAll(async () => {
  [home, cluster] = await Promise.all([TestHome.make(), startCluster({ size: 1 })]);
  for (const line of ['put /shop/mode calm', 'put /shop/port 80', 'put /other/mode far']) await etcdctl(line);
  const production = {
    id: 'a1b2c3d4',
    name: 'production',
    colour: 'red',
    endpoints: cluster.endpoints,
    user: null,
    tls: noTls,
    access: 'read-write',
    namespace: '/shop/',
    route: { kind: 'direct' },
    secrets: {},
  };
  await mkdir(home.data, { recursive: true });
  await writeFile(
    join(home.data, 'connections.json'),
    JSON.stringify({ version: 3, connections: [production] }),
  );
  ({ page } = await launch(home));
});
afterAll(async () => {
  await home.dispose();
  await cluster.dispose();
});

const etcdctl = (line: string) => cluster.etcdctl(line.split(' '));
const stored = async () => (await etcdctl('get --prefix /')).replaceAll('\n', ' ').trim();
const click = (name: string) => page.getByRole('button', { name, exact: true }).click();

async function restoreOpenKey(): Promise<void> {
  await click('Restore this key to a cluster…');
  await click('Review');
  await click('Restore 1 key in production');
  await page
    .getByText(/^Restored 1 key/)
    .first()
    .waitFor();
}

it('one key comes back from a backup into a connection with a namespace', async () => {
  const keys = new KeysView(page);
  await backUpAndOpen(page);
  await etcdctl('del /shop/mode');
  await etcdctl('put /shop/port 81');
  await keys.untilRows(['mode', 'port']);
  await keys.show('mode');
  await page.getByText('2 keys as of revision 4').waitFor();
  await page.getByRole('banner').getByText('Snapshot, read-only').waitFor();
  expect(await page.getByRole('button', { name: /Unlock/ }).count()).toBe(0);
  expect(await unnamedControlsIn(page)).toEqual([]);
  await restoreOpenKey();
  expect(await stored()).toBe('/other/mode far /shop/mode calm /shop/port 81');

  await openArea(page, 'Watch');
  await page.getByRole('main').getByText('A snapshot is a file, not a running cluster').waitFor();
  await openArea(page, 'Cluster');
  await page.getByRole('region', { name: 'About this snapshot' }).getByText('SHA-256 verified').waitFor();
  await click('Close snapshot');
  await page.getByRole('button', { name: 'Connection production', exact: true }).waitFor();
});

it(
  'a dropped snapshot shows whole keys, restores one into the namespace, and is cloned',
  { tags: ['long'] },
  async () => {
    const keys = new KeysView(page);
    const file = join(cluster.data, 'night.db');
    await etcdctl('put /shop/mode calm');
    await cluster.etcdctl(['snapshot', 'save', file]);
    // Its name begins with that of the key, but it is not part of it.
    await etcdctl('put /shop/mode2 later');
    const before = await stored();
    await etcdctl('put /shop/mode broken');
    await page.keyboard.press('Control+k');
    await page.keyboard.type('open a snapshot');
    await page.keyboard.press('Enter');
    await page.getByRole('textbox', { name: 'Snapshot file' }).fill(join(home.data, 'connections.json'));
    await page.keyboard.press('Enter');
    await page.getByText(/is not a snapshot of etcd/).waitFor();
    await click('Cancel');

    const dataTransfer = await page.evaluateHandle(
      (content) => {
        const dropped = new DataTransfer();
        dropped.items.add(new File([new Uint8Array(content)], 'night.db'));
        return dropped;
      },
      [...(await readFile(file))],
    );
    await page.getByRole('main').dispatchEvent('drop', { dataTransfer });
    await page.getByRole('region', { name: 'Snapshot', exact: true }).waitFor();
    await keys.expandAll();
    await keys.show('/other/mode');
    await click('Restore this key to a cluster…');
    await page.getByText('This is outside the namespace /shop/ of that connection.').waitFor();
    await click('Cancel');
    await keys.show('/shop/mode');
    await click('Compare with a cluster…');
    await click('Compare');
    await page.getByRole('button', { name: 'Apply 1 to production' }).waitFor();
    await click('Cancel');
    await restoreOpenKey();
    await until('the key is back', async () => (await stored()) === before);

    await openArea(page, 'Cluster');
    await click('Clone to local…');
    await click('Clone');
    await page.getByRole('button', { name: 'Connection night-clone', exact: true }).click();
    await page.keyboard.press('Escape');
    await keys.open();
    await keys.expandAll();
    await keys.show('/other/mode');
    expect(await keys.value.innerText()).toBe('far');
  },
);
