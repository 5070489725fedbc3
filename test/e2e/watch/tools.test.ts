import { readFile } from 'node:fs/promises';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { putOperation, txn } from '../../../src-main/etcd/calls/kv';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { type App, launch } from '../../support/app/app';
import { TestHome } from '../../support/app/home';
import { startCluster, type TestCluster } from '../../support/etcd/etcd';
import { button, seen } from '../../support/screens';
import { until } from '../../support/until';
import { openArea } from '../../support/views/area';
import { ConnectionView } from '../../support/views/connection-view';
import { KeysView } from '../../support/views/keys-view';
import { WatchView } from '../../support/views/watch-view';

let home: TestHome;
let cluster: TestCluster;
let app: App;
let page: Page;
let view: WatchView;

const put = (key: string, load: number) => cluster.etcdctl(['put', key, JSON.stringify({ load })]);
const field = (name: string) => page.getByRole('textbox', { name });

beforeAll(async () => {
  [home, cluster] = await Promise.all([TestHome.make(), startCluster({ size: 1 })]);
  app = await launch(home);
  ({ page } = app);
  view = new WatchView(page);
  const connection = new ConnectionView(page);
  await connection.openNew();
  await connection.type({ Name: 'Staging', Endpoints: cluster.endpoints.join() });
  await connection.saveAndConnect();
  await connection.member('n1', 'leader').waitFor();
});
afterAll(async () => {
  await home.dispose();
  await cluster.dispose();
});

it('a watch on a range brings the changes of the last minutes', async () => {
  for (const [key, load] of [
    ['/a', 1],
    ['/b', 2],
    ['/b', 95],
    ['/c', 99],
  ] as const)
    await put(key, load);
  await cluster.etcdctl(['del', '--prefix', '/']);
  await view.open();
  await button(page, 'New watch…').click();
  for (const name of ['Range', 'Minutes ago']) await page.getByRole('radio', { name }).click();
  await page.getByRole('combobox', { name: 'First key' }).fill('/a');
  await page.getByRole('combobox', { name: 'End of the range' }).fill('/c');
  await view.submit();
  await view.value('when Quorate first saw this cluster').waitFor();
  await view.untilRows(7);
});

it('an empty log still follows after a first change of several screens', async () => {
  await view.type({ prefix: 'burst/' });
  await page.getByRole('radio', { name: 'Now' }).click();
  await view.submit();
  await seen(page, 'No changes yet');
  const client = new EtcdClient({ endpoints: cluster.endpoints, log: silentLog });
  onTestFinished(() => client.dispose());
  await txn(client, {
    success: Array.from({ length: 100 }, (_, at) => putOperation({ key: Buffer.from(`burst/${at}`) })),
  });
  await view.event('PUT', 'burst/99').waitFor();
  await put('burst/last', 0);
  await view.untilRows(102);
  await view.expectFollowing();
  // The list of watches is another stream than the log, and only a watch with changes is asked about.
  await page.locator('[data-hint$="101 in all."]').waitFor();
  await button(page, 'Close the watch on burst/…').click();
  await button(page, 'Close watch').click();
});

it('a transaction is one row, which opens its changes', async () => {
  await button(page, 'Transactions').click();
  await view.value('+1 more').click();
  await page.getByRole('region', { name: 'Change to /a' }).waitFor();
  await page.getByRole('listbox', { name: 'Transaction at revision 6' }).press('ArrowDown');
  await page.getByRole('region', { name: 'Change to /b' }).waitFor();
  await button(page, 'Transactions').click();
});

it('the summary leads to the key that changes most, and a JSON field narrows that', async () => {
  await button(page, 'Summary').click();
  const first = page.getByRole('listbox', { name: 'Keys that change most' }).getByRole('option').first();
  expect(await first.innerText()).toMatch(/\/b\s+3$/);
  await first.dblclick();
  await view.untilRows(5);
  await page.getByRole('button', { name: /^Filter/ }).click();
  await field('JSON or YAML field').fill('load');
  await page.getByRole('combobox', { name: 'Condition' }).click();
  await page.getByRole('option', { name: 'is above' }).click();
  await seen(page, 'Type a number.');
  await field('Compared with').fill('90');
  await field('Compared with').press('Escape');
  await view.untilRows(4);
});

it('what is shown is saved, after a folder that cannot be used', async () => {
  await button(page, 'Save…').click();
  await field('Folder').fill('/dev/null/logs');
  await button(page, 'Save').click();
  await page.getByText('is the wrong kind of file').waitFor();
  await field('Folder').and(page.locator('[aria-invalid=true]:focus')).waitFor();
  await field('Folder').fill('');
  await field('Folder').press('Enter');
  await seen(page, 'Saved to');
  const text = await readFile(await page.getByText(/\.jsonl$/).innerText(), 'utf8');
  expect(text.match(/(?<="change":")\w+/g)).toEqual(['modified', 'deleted']);
});

it('an alert notifies and sounds in another area, and a second window knows when it fired', async () => {
  if (app.host === 'serve') await page.context().grantPermissions(['notifications']);
  const signals = await page.evaluateHandle(() => {
    const made: string[] = [];
    window.Notification = class extends Notification {
      readonly counted = made.push('notification');
    };
    window.OscillatorNode = class extends OscillatorNode {
      readonly counted = made.push('tone');
    };
    return made;
  });
  await button(page, 'Alerts').click();
  await button(page, 'New alert…').click();
  await page.getByRole('switch', { name: 'Sound' }).click();
  await button(page, 'Save alert').click();
  await seen(page, 'Has not fired since Quorate started');
  await openArea(page, 'Cluster');
  for (const load of [5, 91, 92]) await put('/b', load);
  await until('it signals', async () => (await signals.jsonValue()).join() === 'notification,tone');

  const second = await app.newWindow();
  await openArea(second, 'Watch');
  await button(second, 'Alerts (1)').click();
  await second.getByText(/^Last fired /).waitFor();
  await seen(second, 'Fired once · 1 more match while quiet');
  await button(second, '/b was modified').click();
  await button(second, 'Close details').click();
  await button(second, 'Remove /b').click();
  await seen(second, 'No alerts');
});

it('a watch and its alert are there after a restart, and the log says from which revision', async () => {
  await view.open();
  await button(page, 'New alert…').click();
  await button(page, 'Save alert').click();
  await button(page, 'Alerts (1)').waitFor();
  await app.close();
  await put('/b', 93);
  ({ page } = await launch(home));
  view = new WatchView(page);
  await view.open();
  await view.value('Quorate restarted: watching from revision 13').waitFor();
  await put('/b', 94);
  await view.untilRows(2);
  await button(page, 'Alerts (1)').click();
  await seen(page, 'Fired once');
});

const inBase64 = btoa('{"load":96,"zone":"a"}');

it('its filter is there too, and finds the field in base64 and in YAML', async () => {
  for (const value of ['load: 3', inBase64, 'load: 97']) await cluster.etcdctl(['put', '/b', value]);
  await view.value('load: 97').waitFor();
  await view.untilRows(4);
});

it('a copied value that is pasted over another is stored as it was', async () => {
  if (app.host === 'serve') await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await view.value(inBase64).click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Copy value' }).click();
  await seen(page, 'Value copied');
  await cluster.etcdctl(['put', 'plain', 'oops']);
  const keys = new KeysView(page);
  await keys.open();
  await keys.show('plain');
  await keys.value.click();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.press('ControlOrMeta+v');
  await keys.save();
  await expect.poll(() => cluster.etcdctl(['get', 'plain'])).toContain(inBase64);
});
