import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { AlarmRequest_AlarmAction, AlarmType, Maintenance } from '../../src-main/etcd/gen/maintenance_pb';
import { EtcdChannel } from '../../src-main/etcd/client/channel';
import type { App } from '../support/app/app';
import { launch } from '../support/app/app';
import { TestHome } from '../support/app/home';
import { etcdFolders, isLast, startCluster, type TestCluster } from '../support/etcd/etcd';
import { etcdctlAt } from '../support/etcd/etcdctl';
import { enableAuth } from '../support/etcd/secured';
import { openArea } from '../support/views/area';
import { ClusterView, type RingNode } from '../support/views/cluster-view';
import { ConnectionView } from '../support/views/connection-view';
import { KeysView } from '../support/views/keys-view';
import { WatchView } from '../support/views/watch-view';

const [{ folder, version } = { folder: '', version: '' }] = etcdFolders();
/** Anybody may list leases and read the status of a member of etcd 3.4. */
const asksForUser = (etcd: string) => !etcd.startsWith('3.4.');

describe('authentication that is switched on under an open connection', () => {
  let home: TestHome;
  let app: App;
  let cluster: TestCluster;
  let connections: ConnectionView;

  beforeAll(async () => {
    home = await TestHome.make();
    [app, cluster] = await Promise.all([launch(home), startCluster({ folder, size: 1 })]);
    connections = new ConnectionView(app.page);
    await cluster.etcdctl(['put', '/key', 'value']);
  });
  afterAll(async () => {
    await cluster.dispose();
    await home.dispose();
  });

  it('is not taken for an outage in any area, and all is back after signing in', async () => {
    const { page } = app;
    await connections.openNew();
    await connections.type({ Name: 'open', Endpoints: cluster.endpoints.join('\n') });
    await connections.saveAndConnect();
    await connections.member('n1', 'leader').waitFor();
    const keys = new KeysView(page);
    await keys.open();
    await keys.expandAll();
    await keys.row('/key').waitFor();
    const watch = new WatchView(page);
    await watch.open();
    await watch.watchEverything();
    await enableAuth(cluster);

    // Every member still runs, and the cluster has its leader.
    const main = page.getByRole('main');
    const bar = page.getByRole('contentinfo');
    const refused = main.getByText('requires a user and a password').first();
    await openArea(page, 'Leases');
    if (asksForUser(version)) await refused.waitFor({ timeout: 15_000 });
    if (asksForUser(version)) await bar.getByText('sign-in needed').waitFor();
    for (const area of ['Leases', 'Keys', 'Watch', 'Cluster']) {
      await openArea(page, area);
      await page.waitForTimeout(1500);
      for (const outage of [/no leader/i, /no endpoint answers/i]) {
        expect(await main.getByText(outage).count(), `${area}: ${outage}`).toBe(0);
        expect(await bar.getByText(outage).count(), `${area}, bar: ${outage}`).toBe(0);
      }
    }

    await main
      .getByRole('button', { name: /^(Sign in|Edit)…$/ })
      .first()
      .click();
    await connections.type({ User: 'root', Password: 'secret' });
    await connections.saveAndConnect();
    await connections.member('n1', 'leader').waitFor();
    await bar.getByText('1/1 up').waitFor();
    await keys.open();
    await page.getByText(/at revision [\d,]+, live$/).waitFor();
    await watch.open();
    await page.getByRole('toolbar', { name: 'Watch log' }).getByRole('status').getByText('live').waitFor();
    await openArea(page, 'Leases');
    await refused.waitFor({ state: 'detached' });
  });
});

describe.each(etcdFolders().filter(isLast))(
  'authentication that is switched on in a local cluster',
  (etcd) => {
    let home: TestHome;
    let app: App;

    beforeAll(async () => {
      home = await TestHome.make([etcd]);
      app = await launch(home);
    });
    afterAll(() => home.dispose());

    it('leaves its nodes up and led, and asks to sign in', async () => {
      const { page } = app;
      const view = new ClusterView(page);
      await view.createWithOneClick();
      const leadership = await view.untilLed(3);
      const endpoints = [...(await view.memberTable()).values()].map(
        (row) => row.get('Endpoint')?.text ?? '',
      );
      const etcdctl = etcdctlAt(etcd.folder, endpoints);
      await enableAuth({ etcdctl: (args) => etcdctl(...args) });

      const main = page.getByRole('main');
      const bar = page.getByRole('contentinfo');
      if (asksForUser(etcd.version)) await main.getByText('Authentication is on in').waitFor();
      if (asksForUser(etcd.version))
        await view.story.getByText('only Quorate’s own nodes are counted').waitFor();
      const leaderOf = (ring: readonly RingNode[]) => ring.find(({ role }) => role === 'leader')?.name;
      await view.untilRing('the same one leads', (ring) => leaderOf(ring) === leadership.leader);
      await bar.getByText('3/3 up').waitFor();
      await view.act('Kill', leadership.leader);
      await view.untilRing(
        'another one leads',
        (ring) => ![leadership.leader, undefined].includes(leaderOf(ring)),
      );
      await bar.getByText('2/3 up').waitFor();

      await new KeysView(page).open();
      await main.getByRole('button', { name: 'Sign in…' }).first().click();
      const dialog = page.getByRole('dialog', { name: /^Sign in to / });
      await dialog.getByLabel('Password', { exact: true }).fill('wrong');
      await page.keyboard.press('Enter');
      await dialog.getByText('The user or the password is wrong.').waitFor();
      await dialog.getByLabel('Password', { exact: true }).fill('secret');
      await page.keyboard.press('Enter');
      await main.getByText('No keys yet').waitFor();
      await page.getByRole('button', { name: 'Cluster', exact: true }).click();
      await bar.getByText('2/3 up').waitFor();
      await main.getByText('User root').waitFor();
      await main.getByText('Authentication').waitFor({ state: 'detached' });
    });
  },
);

describe.each(etcdFolders().filter(isLast))('an alarm of a local cluster with authentication', (etcd) => {
  let home: TestHome;
  let app: App;

  beforeAll(async () => {
    home = await TestHome.make([etcd]);
    app = await launch(home);
  });
  afterAll(() => home.dispose());

  it('is shown until it is disarmed', async () => {
    const view = new ClusterView(app.page);
    await view.createWithOneClick();
    await view.untilLed(3);
    const [endpoint = ''] = await view.endpoints();
    const etcdctl = etcdctlAt(etcd.folder, [endpoint]);
    const channel = new EtcdChannel(endpoint);
    const request = { action: AlarmRequest_AlarmAction.ACTIVATE, memberID: 1n, alarm: AlarmType.NOSPACE };
    await channel.unary(Maintenance.method.alarm, request).finally(() => channel.dispose());
    await enableAuth({ etcdctl: (args) => etcdctl(...args) });
    if (asksForUser(etcd.version)) await view.story.getByText('Authentication hides').waitFor();

    const banner = app.page.getByRole('alert').getByText('(alarm NOSPACE)').first();
    const inBar = app.page.getByRole('contentinfo').getByText('alarm NOSPACE');
    for (const each of [banner, inBar]) await each.waitFor();
    await view.untilRing('two follow', (ring) => ring.filter(({ role }) => role === 'follower').length === 2);
    await etcdctl('--user=root:secret', 'alarm', 'disarm');
    for (const each of [banner, inBar]) await each.waitFor({ state: 'detached' });
  });
});
