import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { Cluster } from '../../src-main/etcd/gen/cluster_pb';
import { Maintenance } from '../../src-main/etcd/gen/maintenance_pb';
import type { App } from '../support/app/app';
import { launch } from '../support/app/app';
import { TestHome } from '../support/app/home';
import { Keyboard } from '../support/app/keyboard';
import { startCluster } from '../support/etcd/etcd';
import { encoded, type Lie, LyingServer } from '../support/etcd/lying-server';
import { openArea } from '../support/views/area';
import { ConnectionView } from '../support/views/connection-view';
import { KeysView } from '../support/views/keys-view';
import { TerminalView } from '../support/views/terminal-view';
import { until } from '../support/until';

const MIB = 2 ** 20;

/** What the window says of a cluster is what is known of it. */
describe('the window', () => {
  let home: TestHome;
  let app: App;
  let connections: ConnectionView;
  let keys: KeysView;
  const opened: { dispose(): Promise<void> }[] = [];

  beforeAll(async () => {
    home = await TestHome.make();
    app = await launch(home);
    connections = new ConnectionView(app.page);
    keys = new KeysView(app.page);
  });
  afterEach(async () => {
    for (const each of opened.splice(0).reverse()) await each.dispose();
  });
  afterAll(async () => {
    await home.dispose();
  });

  async function cluster(options: Parameters<typeof startCluster>[0]) {
    const started = await startCluster(options);
    opened.push(started);
    return started;
  }

  async function connect(name: string, endpoints: readonly string[]): Promise<void> {
    await connections.openNew();
    await connections.type({ Name: name, Endpoints: endpoints.join('\n') });
    await connections.saveAndConnect();
  }

  it('does not mix two clusters behind one connection, and works with the one that is chosen', async () => {
    const [some, other] = [await cluster({ size: 1 }), await cluster({ size: 1 })];
    await other.etcdctl(['put', '/of/other', 'yes']);
    await connect('two in one', [...some.endpoints, ...other.endpoints]);
    const main = app.page.getByRole('main', { name: 'Cluster' });
    await main.getByRole('alert').getByText('These endpoints lead to different clusters').waitFor();
    await app.page.getByRole('contentinfo').getByText('different clusters').waitFor();
    await keys.open();
    const keysMain = app.page.getByRole('main', { name: 'Keys' });
    const where = `One is at ${some.endpoints.join()}. Another is at ${other.endpoints.join()}.`;
    await keysMain.getByText(`lead to different clusters. ${where}`).first().waitFor();

    await openArea(app.page, 'Cluster');
    const choice = main.getByRole('listitem').filter({ hasText: other.endpoints[0] ?? '' });
    await choice.getByRole('button', { name: 'Use only this one' }).click();
    await connections.member('n1', 'leader').waitFor();
    await keys.open();
    await keys.expandAll();
    await keys.row('/of/other').waitFor();
  });

  it('holds a change while nobody leads, and lets it be cancelled or sent', async () => {
    const three = await cluster({ size: 3 });
    await connect('leaderless', three.endpoints);
    await connections.member('n1', 'leader').or(connections.member('n1', 'follower')).waitFor();
    await keys.open();
    await keys.create('/before', 'there');
    for (const name of ['n2', 'n3']) await three.node(name).kill();
    // Before that, the rest may still hand it to a leader that is dead.
    await app.page.getByRole('contentinfo').getByText('no leader').waitFor();
    await keys.openNew({ key: '/held', value: 'later' });
    await keys.submitNew();
    const held = app.page.getByText('Waiting for a leader.', { exact: true });
    await held.waitFor();
    // The bar is behind the dialog, so the dialog has a button of its own.
    await keys.newDialog.getByText('nothing was sent yet').waitFor();
    await keys.newDialog.getByRole('button', { name: 'Cancel' }).click();
    await keys.newDialog.getByText('Nothing was sent.').waitFor();
    await held.waitFor({ state: 'detached' });
    await keys.submitNew();
    await held.waitFor();
    for (const name of ['n2', 'n3']) three.node(name).start();
    await held.waitFor({ state: 'detached' });
    await until('it is written', async () => (await three.etcdctl(['get', '/held'])).includes('later'));
  });

  it('keeps a held change in view under another connection, and when another change is cancelled', async () => {
    const { page } = app;
    const [two, healthy] = [await cluster({ size: 2 }), await cluster({ size: 1 })];
    await connect('stuck', two.endpoints);
    await keys.open();
    await keys.create('/doomed', 'there');
    await new Keyboard(page).command('Delete the open key…');
    const confirm = page.getByRole('dialog').getByRole('button', { name: /^Delete/ });
    await confirm.click({ trial: true });
    await two.node('n2').kill();
    await page.getByRole('contentinfo', { includeHidden: true }).getByText('no leader').waitFor();
    await confirm.click();
    await page.getByRole('dialog').getByText('nothing was sent yet').waitFor();
    await page.keyboard.press('Escape');
    expect(await page.evaluate(() => dispatchEvent(new Event('beforeunload', { cancelable: true })))).toBe(
      false,
    );

    await keys.openNew({ key: '/cancelled', value: 'never' });
    await keys.submitNew();
    await keys.newDialog.getByText('nothing was sent yet').waitFor();
    // The dialog still knows its own write when it is opened again.
    await page.keyboard.press('Escape');
    await keys.newDialog.waitFor({ state: 'detached' });
    await new Keyboard(page).command('New key…');
    await keys.newDialog.getByRole('button', { name: 'Cancel' }).click();
    await keys.newDialog.getByText('Nothing was sent.').waitFor();
    await keys.newDialog.getByText('An earlier change is still waiting for a leader.').waitFor();
    await keys.newDialog.getByText('Close', { exact: true }).click();

    await connect('healthy', healthy.endpoints);
    const held = page.getByRole('status').filter({ hasText: /1 change has not been sent yet.*“stuck”/ });
    await held.waitFor();
    await held.getByRole('button', { name: 'Cancel' }).click();
    await held.waitFor({ state: 'detached' });
  });

  it('says why keys and leases do not load when the only member hangs, and loads them when it answers', async () => {
    const hung = await cluster({ size: 1 });
    const { page } = app;
    await hung.etcdctl(['put', 'after-the-pause', 'x']);
    await openArea(page, 'Cluster');
    await connect('hung', hung.endpoints);
    await page.getByRole('contentinfo').getByText('1/1 up').waitFor();
    hung.node('n1').pause();
    await page.getByRole('contentinfo').getByText('unreachable').waitFor();
    for (const area of ['Keys', 'Leases'] as const) {
      await openArea(page, area);
      const reason = page.getByRole('main', { name: area }).getByRole('alert');
      await reason.getByText(hung.endpoints.join()).first().waitFor();
    }
    hung.node('n1').resume();
    await keys.open();
    await page.getByRole('treeitem', { name: /after-the-pause/ }).waitFor();
    await page.getByRole('main', { name: 'Keys' }).getByRole('alert').waitFor({ state: 'detached' });
  });

  it('shows an alarm with its steps, and ends it by them', async () => {
    const full = await cluster({ size: 1, flags: [`--quota-backend-bytes=${4 * MIB}`] });
    const big = 'x'.repeat(100_000);
    await until('it is full', () =>
      full.etcdctl(['put', 'k', big]).then(
        () => false,
        () => true,
      ),
    );
    await connect('full', full.endpoints);
    const alert = app.page.getByRole('main', { name: 'Cluster' }).getByRole('alert');
    await alert.getByText('The database of n1 has reached its quota').waitFor();
    await app.page.getByRole('contentinfo').getByText('alarm NOSPACE').waitFor();
    await alert.getByRole('button', { name: 'Compact' }).click();
    await app.page.getByRole('dialog').getByRole('button', { name: 'Compact' }).click();
    await alert.getByRole('listitem').filter({ hasText: 'Discard' }).getByText('Done').waitFor();
    await alert.getByRole('button', { name: 'Defragment' }).click();
    await app.page.getByRole('dialog').getByRole('button', { name: 'Defragment' }).click();
    await alert.getByText('The database has room again').waitFor();
    await alert.getByRole('button', { name: 'Disarm alarms' }).click();
    await alert.waitFor({ state: 'detached' });
    await full.etcdctl(['put', 'k', big]);
  });

  it('says that a terminal keeps the old endpoints of a changed connection, and types commands into a new one', async () => {
    const [before, after] = [await cluster({ size: 1 }), await cluster({ size: 1 })];
    const { page } = app;
    await connect('before', before.endpoints);
    const terminal = new TerminalView(page);
    await terminal.openPanel();
    await terminal.readAloud();
    await connections.openEdit();
    await connections.type({ Name: 'after', Endpoints: after.endpoints.join('\n') });
    await connections.saveAndConnect();
    await page.getByRole('tab', { name: '1: before (old settings)' }).waitFor();
    await page.getByText(`etcdctl keeps the old settings and asks ${before.endpoints.join()}.`).waitFor();

    await page.getByRole('main', { name: 'Cluster' }).click({ position: { x: 4, y: 4 } });
    await page.keyboard.press('F5');
    await page.getByRole('button', { name: 'etcdctl log', exact: true }).click();
    const command = page.getByRole('row', { name: /etcdctl endpoint status/ });
    await command.hover();
    await command.getByRole('button', { name: 'Type it in a new terminal, without pressing Enter' }).click();
    await page.getByRole('tab', { name: '2: after' }).waitFor();
    await terminal.shows('etcdctl endpoint status --write-out=table');
    await page.keyboard.press('Enter');
    // The lines of the table look different in each version of etcdctl.
    await terminal.shows(` ${after.endpoints.join()} `);
  });

  it('keeps the name of a connection, its status bar and its members’ columns in view, however long the texts of its server are', async () => {
    const long = 'Production '.repeat(100);
    const [status, list] = [Maintenance.method.status, Cluster.method.memberList];
    const says =
      (message: Uint8Array): Lie =>
      (reply) => {
        reply.send(message);
        reply.end();
      };
    const header = { memberId: 1n, clusterId: 1n, revision: 5n };
    const server = await LyingServer.start([
      [status, says(encoded(status.output, { header, leader: 1n, raftTerm: 2n, version: `3.6.1 ${long}` }))],
      [list, says(encoded(list.output, { header, members: [{ ID: 1n, name: long }] }))],
    ]);
    opened.push({ dispose: () => server.stop() });
    await connect('Stranger', [server.endpoint]);
    const [top, bottom] = [app.page.getByRole('banner'), app.page.getByRole('contentinfo')];
    await top.getByText(/3\.6\.1 Production/).waitFor();
    await bottom.getByText(/^Production/).waitFor();

    for (const part of [top.getByText('Stranger'), bottom])
      expect.soft(await part.evaluate((each) => each.scrollWidth - each.clientWidth)).toBe(0);

    await openArea(app.page, 'Cluster');
    const table = app.page.getByRole('table', { name: 'Member status' });
    await table.getByRole('rowheader', { name: /^Production/ }).waitFor();
    const widths = await table
      .locator('tbody tr > *')
      .evaluateAll((all) => all.map((each) => each.clientWidth));
    expect(Math.max(...widths)).toBeLessThan(400);
    const headline = app.page.getByRole('status').filter({ hasText: / leads / });
    expect((await headline.innerText()).length).toBeLessThan(150);
  });
});
