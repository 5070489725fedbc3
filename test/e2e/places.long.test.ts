import { afterAll, beforeAll, expect, it } from 'vitest';
import { type App, e2eHost, launch } from '../support/app/app';
import { DesktopApp } from '../support/app/desktop-app';
import { TestHome } from '../support/app/home';
import { until } from '../support/until';
import { ClusterView } from '../support/views/cluster-view';
import { KeysView } from '../support/views/keys-view';
import { LeasesView } from '../support/views/leases-view';

let home: TestHome;
let app: App;
let keys: KeysView;
let lease: string;

beforeAll(async () => {
  home = await TestHome.make();
  app = await launch(home);
  const cluster = new ClusterView(app.page);
  await cluster.createWithOneClick();
  await cluster.untilLed(3);
  keys = new KeysView(app.page);
  await keys.open();
  await keys.create('one', '1');
  await keys.create('two', '2');
  const leases = new LeasesView(app.page);
  await leases.open();
  lease = await leases.grant(600);
});
afterAll(() => home.dispose());

const area = (name: string) => app.page.getByRole('main', { name, exact: true });
const pane = (name: string) => app.page.getByRole('region', { name: `Key ${name}` });
const details = () => app.page.getByRole('region', { name: `Lease ${lease}` });
const search = () => app.page.getByLabel('Search all keys', { exact: true });
/** What is behind "#" in the address. */
const place = () => app.page.evaluate(() => location.hash);

it('Back and Forward lead along the areas, keys and leases that were shown', async () => {
  const { page } = app;
  await keys.open();
  await keys.show('one');
  await keys.show('two');
  await page.keyboard.press('Alt+ArrowLeft');
  await pane('one').waitFor();
  await page.keyboard.press('Alt+ArrowRight');
  await pane('two').waitFor();
  await page.goBack();
  await pane('one').waitFor();
  await page.goBack();
  await page.goBack();
  await details().waitFor();
  await area('Leases').waitFor();
});

it('links lead from a key to its lease, from there to the key, and from a folder to a watch of it', async () => {
  const { page } = app;
  await keys.open();
  await keys.create('linked/b', '1');
  await keys.create('linked/a', '1', lease);
  await keys.show('linked/a');
  await pane('linked/a').getByRole('link', { name: lease }).click();
  await details().waitFor();
  await page.getByRole('link', { name: 'linked/a', exact: true }).click();
  await pane('linked/a').waitFor();
  await keys.row('linked/, folder, 2 keys').click();
  await page.getByRole('button', { name: 'Watch this prefix' }).click();
  await area('Watch').waitFor();
  await page.getByRole('tab', { name: /linked\// }).waitFor();
  await page.goBack();
  await page.getByRole('region', { name: 'Folder linked/' }).waitFor();
});

it('a reload returns to the same place, its filter included', async () => {
  const { page } = app;
  await keys.open();
  await keys.show('one');
  await search().fill('on');
  await until('the filter in the address', async () => (await place()).includes('filter=on'));
  await page.reload();
  await pane('one').waitFor();
  expect(await search().inputValue()).toBe('on');
});

// A browser handles the mouse's own buttons by itself.
if (e2eHost === 'desktop') {
  it('the Back button of a mouse leads back', async () => {
    if (!(app instanceof DesktopApp)) throw new Error('not the desktop host');
    await keys.open();
    await keys.show('one');
    await new LeasesView(app.page).open();
    await app.electron.evaluate(({ BrowserWindow }) =>
      BrowserWindow.getAllWindows()[0]?.emit('app-command', {}, 'browser-backward'),
    );
    await pane('one').waitFor();
    await app.electron.evaluate(({ BrowserWindow }) =>
      BrowserWindow.getAllWindows()[0]?.emit('app-command', {}, 'browser-forward'),
    );
    await area('Leases').waitFor();
  });
}

// A desktop window has no address that one could send.
if (e2eHost === 'serve') {
  it('an address leads somebody else to the same place', async () => {
    const { page } = app;
    const address = page.url();
    expect(address).toMatch(/#\/keys\?local=[^&]+&key=one&filter=on$/);
    const other = await page.context().newPage();
    await other.goto(address);
    await other.getByRole('region', { name: 'Key one' }).waitFor();
    await other.goto(address.replace(/#.*/, '#/nowhere'));
    await other.goto(address.replace('key=one', 'key=%5Cx'));
    await other.getByRole('main', { name: 'Keys', exact: true }).waitFor();
    await other.close();
  });
}

it('an address that names a connection which is gone shows what is there', async () => {
  const { page } = app;
  await page.evaluate(() => (location.hash = '#/leases?local=gone'));
  await area('Leases').waitFor();
  await until('the connection that is shown', async () => !(await place()).includes('gone'));
});
