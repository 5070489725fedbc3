import { afterAll, beforeAll, expect, it } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { type App, launch } from '../../support/app/app';
import { TestHome } from '../../support/app/home';
import { hasFocus, Keyboard } from '../../support/app/keyboard';
import { startCluster, type TestCluster } from '../../support/etcd/etcd';
import { grantMany, leaderOf } from '../../support/etcd/many-leases';
import { until } from '../../support/until';
import { ConnectionView } from '../../support/views/connection-view';
import { LeasesView } from '../../support/views/leases-view';

/** The lease that ends first: 1234 in decimal. */
const SHORTEST = '00000000000004d2';
let home: TestHome;
let app: App;
let cluster: TestCluster;
let leases: LeasesView;

beforeAll(async () => {
  home = await TestHome.make();
  [app, cluster] = await Promise.all([launch(home), startCluster({ size: 3 })]);
  const client = new EtcdClient({ endpoints: cluster.endpoints, log: silentLog });
  await grantMany(client, 2100, (n) => (n === 1234 ? 110 : 1000 + n)).finally(() => client.dispose());
  const connection = new ConnectionView(app.page);
  await connection.openNew();
  await connection.type({ Name: 'many', Endpoints: cluster.endpoints.join(',') });
  await connection.saveAndConnect();
  leases = new LeasesView(app.page);
  await leases.open();
  await leases.untilCounted('2,100 leases');
});
afterAll(() => Promise.all([home.dispose(), cluster.dispose()]));

it('one lease among thousands is found by its ID, its key and its TTL', async () => {
  for (const text of ['4d2', '1234', '/services/4/1234', 'ttl<1000']) {
    await leases.search('/nothing');
    await app.page.getByText('No leases match').waitFor();
    await leases.search(text);
    await leases.untilCounted('1 of 2,100');
    await leases.row(SHORTEST).waitFor();
  }
  await leases.search('');
});

it('the lease of a dead service runs out at the top of the list, and its key goes', async () => {
  const [, id = ''] = (await cluster.etcdctl(['lease', 'grant', '7'])).split(' ');
  await cluster.etcdctl(['put', '/dead', 'x', `--lease=${id}`]);
  await app.page.getByRole('option').first().filter({ hasText: id }).waitFor();
  await app.page
    .getByText(`${id} ran out, or was revoked in its last second. When last seen, it had the key /dead`)
    .waitFor();
  await leases.row(id).waitFor({ state: 'detached' });
  expect(await cluster.etcdctl(['get', '/dead'])).toBe('');
});

it('the listed leases are revoked by keyboard, once their number is typed', async () => {
  const { page } = app;
  const keyboard = new Keyboard(page);
  await leases.search('/services/7/');
  await leases.untilCounted('210 of 2,100');
  await cluster.etcdctl(['put', '/elsewhere', 'x', '--lease=7']);
  await keyboard.command('Revoke listed leases…');
  await page.getByText('This deletes 211 keys.').waitFor({ timeout: 40_000 });
  await until('the field has the focus', () => hasFocus(page.getByLabel('Type 210 to confirm')));
  await keyboard.type('21');
  expect(await page.getByRole('button', { name: 'Revoke', exact: true }).isDisabled()).toBe(true);
  await keyboard.press('0', 'Enter');
  await page.getByText('210 leases are gone').first().waitFor();
  expect(await cluster.etcdctl(['get', '/services/7/', '--prefix'])).toBe('');
  await leases.search('');
  await leases.untilCounted('1,890 leases');
});

it('after a change of leader the times go up, and the window says why', async () => {
  await until('it has counted down', async () => (await leases.left(SHORTEST)) < 105);
  await (await leaderOf(cluster)).kill();
  await until('it has its full time again', async () => (await leases.left(SHORTEST)) >= 105);
  await app.page.getByText('because a leader was elected').waitFor();
});
