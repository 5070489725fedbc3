import { readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type App, launch } from '../support/app/app';
import { nodesIn } from '../support/app/cluster-record';
import { TestHome } from '../support/app/home';
import { Keyboard } from '../support/app/keyboard';
import { firstEtcd, startCluster } from '../support/etcd/etcd';
import { etcdctlAt } from '../support/etcd/etcdctl';
import { forTest } from '../support/for-test';
import { ClusterView } from '../support/views/cluster-view';
import { ConnectionView } from '../support/views/connection-view';

let home: TestHome;
let app: App;
beforeAll(async () => {
  home = await TestHome.make();
  app = await launch(home);
});
afterAll(() => home.dispose());

const dialog = () => app.page.getByRole('dialog');
const press = (name: string) => dialog().getByRole('button', { name, exact: true }).first().click();
const section = () => app.page.getByRole('region', { name: 'Backups' });
const folder = () => join(home.data, 'backups');

async function backUp(): Promise<void> {
  await new ClusterView(app.page).choose('Back up…');
  await press('Back up');
  await dialog().waitFor({ state: 'detached' });
  await app.page.getByText('Its SHA-256 is verified.', { exact: true }).waitFor();
  await app.page.getByRole('button', { name: 'Show backups' }).click();
}

async function chooseForBackup(entry: string, within = section()): Promise<void> {
  await within
    .getByRole('button', { name: /^Actions for the backup/ })
    .first()
    .click();
  await app.page.getByRole('menuitem', { name: entry }).click();
}

it('a backup is taken from the menu, downloads in a browser, and outlives its connection', async () => {
  const { page } = app;
  const cluster = await forTest(startCluster({ size: 1 }));
  const connections = new ConnectionView(page);
  await connections.openNew();
  await connections.type({ Name: 'prod', Endpoints: cluster.endpoints.join() });
  await connections.saveAndConnect();
  await backUp();
  const [name = ''] = await readdir(folder());
  await section().getByText(name).waitFor();

  if (app.host === 'serve') {
    const [download] = await Promise.all([page.waitForEvent('download'), chooseForBackup('Download')]);
    expect(download.suggestedFilename()).toBe(name);
    expect(await readFile(await download.path())).toEqual(await readFile(join(folder(), name)));
    expect(await page.evaluate(async (url) => (await fetch(url)).status, download.url())).toBe(404);
  }

  await new ClusterView(page).choose('Delete');
  await dialog()
    .getByRole('button', { name: /^Delete/ })
    .click();
  await page.getByText('The backups of prod are kept.').first().waitFor();
  await new Keyboard(page).command('Show all backups');
  await dialog().getByText('No connection').waitFor();
  await chooseForBackup('Delete…', dialog());
  await press('Delete backup');
  await dialog().getByText('No backups yet.').waitFor();
  expect(await readdir(folder())).toEqual([]);
  await page.keyboard.press('Escape');
});

it(
  'a local cluster is restored from its list, and a failed schedule is shown',
  { tags: ['long'] },
  async () => {
    const { page } = app;
    const view = new ClusterView(page);
    await view.createCustomised({ nodes: 1, quotaMiB: 64 });
    await view.untilLed(1);
    const etcdctl = etcdctlAt(firstEtcd().folder, [`http://127.0.0.1:${nodesIn(home)[0]?.clientPort}`]);
    await etcdctl('put', 'colour', 'red');
    await backUp();
    await etcdctl('put', 'colour', 'blue');
    await chooseForBackup('Restore…');
    await dialog().getByRole('button', { name: 'Replace all keys' }).click();
    await dialog().waitFor({ state: 'detached' });
    expect(await etcdctl('get', 'colour')).toContain('red');

    await rm(folder(), { recursive: true });
    await writeFile(folder(), '');
    await new Keyboard(page).command('Schedule backups…');
    await dialog().getByText('A schedule runs only while Quorate runs.').waitFor();
    await press('Save');
    const failed = page.getByRole('alert').filter({ hasText: 'The scheduled backup of' });
    await failed.waitFor();
    await rm(folder());
    await failed.getByRole('button', { name: 'Try now' }).click();
    await failed.waitFor({ state: 'detached' });
    await section().getByText('Scheduled', { exact: true }).waitFor();
    await section().getByText('File missing').waitFor();
  },
);
